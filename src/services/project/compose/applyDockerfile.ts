/**
 * Reads the Dockerfile of a Kafka image that the project builds, so that it is treated like a pulled image.
 */
import { posix, resolve } from 'node:path';
import { tryParseJson } from '../../../base/json/tryParseJson.ts';
import { findBrokerImage, unknownImage } from './brokerImages.ts';
import type { ComposeService } from './composeService.ts';
import type { Command } from './listCommands.ts';
import type { ProjectFolder } from './projectFolder.ts';

const maxInstructions = 500;
const installsKafka = /kafka-server-start|server\.properties|KAFKA_HOME/;

/**
 * Returns the service with the base image as its image, the copied files as mounts, and the Dockerfile's
 * command as its default. The service of an application is returned unchanged.
 */
export function applyDockerfile(service: ComposeService, project: ProjectFolder): ComposeService {
  if (service.build === undefined) return service;
  const text = project.tryRead(service.build.dockerfile, new Set()) ?? '';
  const lastStage =
    text
      .replaceAll('\\\n', ' ')
      .split(/^FROM(?= )/im)
      .at(-1) ?? '';
  const [from = '', ...lines] = lastStage.split('\n', maxInstructions);
  const baseImage = readWords(from).find((word) => !word.startsWith('--'));
  const hasKnownBase = findBrokerImage(baseImage) !== unknownImage;
  if (!hasKnownBase && !installsKafka.test(text)) return service;
  const copies = new Map<string, string>();
  const defaults = new Map<string, Command>();
  let workingFolder = '/';
  for (const line of lines) {
    const [keyword = '', rest = ''] = line.trim().split(/\s(.*)/s);
    const instruction = keyword.toUpperCase();
    if (instruction === 'WORKDIR') workingFolder = posix.resolve(workingFolder, rest.trim());
    else if (instruction === 'CMD' || instruction === 'ENTRYPOINT')
      defaults.set(instruction, readJsonWords(rest) ?? ['sh', '-c', rest]);
    else if (/^(?:COPY|ADD)$/.test(instruction) && !rest.includes('--from=')) {
      const sources = readWords(rest).filter((word) => !word.startsWith('--'));
      const target = sources.pop() ?? '';
      for (const source of sources.slice(0, 10)) {
        const path = resolve(service.build.context, source);
        // The content of a folder is copied without the folder's name.
        const name = /(?:^\.|\/)$/.test(target) && project.hasFile(path) ? posix.basename(source) : '';
        copies.set(posix.resolve(workingFolder, target, name), path);
      }
    }
  }
  return {
    ...service,
    image: hasKnownBase ? baseImage : service.image,
    mounts: new Map([...copies, ...service.mounts]),
    entrypoint: service.entrypoint ?? defaults.get('ENTRYPOINT'),
    // An entry point in the Compose file also removes the command of the image.
    command: service.command ?? (service.entrypoint === undefined ? defaults.get('CMD') : undefined),
  };
}

const readWords = (text: string): Command => readJsonWords(text) ?? text.match(/\S+/g) ?? [];

function readJsonWords(text: string): Command | undefined {
  const words = tryParseJson(text);
  return Array.isArray(words) && words.every((word) => typeof word === 'string') ? words : undefined;
}
