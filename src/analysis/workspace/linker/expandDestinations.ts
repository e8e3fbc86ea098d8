/** Expands the placeholders in the destinations of Spring Cloud Stream functions, which no call refers to. */
import type { FileAnalysis, UnresolvedUse } from '../analysis/fileAnalysis.ts';
import { getValue } from '../model/fact.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';
import { toTopicNames } from './configuredTopics.ts';

const functionDestination = /\.bindings\.(\w+)-(in|out)-\d+\.destination$/;

/** Returns the analysis of the configuration file at `path`, with one use for each expanded name. */
export function expandDestinations(
  path: string,
  analysis: FileAnalysis,
  settings: ServiceSettings,
): FileAnalysis {
  const functions = getValue(settings.get('spring.cloud.function.definition'))
    ?.replace(/[|\s]/g, '')
    .split(/[;,]/);
  let { uses } = analysis;
  for (const setting of settings.list('spring.cloud.stream.bindings.')) {
    const { key, text, source } = setting;
    const [, bean, direction] = functionDestination.exec(key) ?? [];
    if (bean === undefined || source.path !== path || !text?.includes('${')) continue;
    const isUnbound = direction === 'in' && functions?.includes(bean) === false;
    if (isUnbound || settings.find(key) !== setting) continue;
    const role = direction === 'in' ? 'reads' : 'writes';
    const others = uses.filter(({ line }) => line !== source.line);
    const names = toTopicNames(settings.get(key));
    // The default in the placeholder stays if the settings do not determine the topic.
    if (names === undefined && others.length < uses.length) continue;
    // A plain reference already gives its direction to the setting that it refers to.
    const isReported = (name: string): boolean =>
      others.some((use) => use.name === name && use.role === role && !isDestinationLine(analysis, use));
    const expanded = (names ?? [''])
      .filter((name) => !isReported(name))
      .map((name): UnresolvedUse => ({ name, role, ...source, isConfiguration: true, setting: key }));
    uses = [...others, ...expanded];
  }
  return { ...analysis, uses };
}

function isDestinationLine({ settings }: FileAnalysis, use: UnresolvedUse): boolean {
  return functionDestination.test(use.setting ?? settings.find(({ line }) => line === use.line)?.key ?? '');
}
