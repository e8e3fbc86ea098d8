/**
 * Request files of the HTTP clients in VS Code and IntelliJ: connector definitions, and calls of the REST
 * proxy.
 */
import type { NameOccurrence, RecogniserInput, RecogniserResult } from '../recogniser.ts';
import { namesInFile } from './configuration.ts';
import { distinct, moved, nameAt } from './names.ts';

export function findInHttpRequests({ text }: RecogniserInput): RecogniserResult {
  let start = 0;
  const names = text.split(/^(?=###)/m).flatMap((request) => {
    const offset = start;
    start += request.length;
    return [...bodyNames(request), ...urlNames(request)].map((name) => moved(name, offset));
  });
  return { names: distinct(names) };
}

function bodyNames(request: string): readonly NameOccurrence[] {
  const start = request.search(/^\{(?!\{)/m);
  return start === -1 ? [] : namesInFile('.json', request.slice(start)).map((name) => moved(name, start));
}

function urlNames(request: string): readonly NameOccurrence[] {
  if (!/application\/vnd\.kafka|\/v3\/clusters\//.test(request)) return [];
  const url = /^(?:GET|POST|PUT|PATCH|DELETE) \S+\/topics\/([\w.-]+)(?![^\s/?])/m.exec(request);
  const value = url?.[1] ?? '';
  return url === null ? [] : nameAt({ value, start: url.index + url[0].length - value.length });
}
