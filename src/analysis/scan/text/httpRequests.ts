/**
 * Finds topics in the request files of the VS Code and IntelliJ HTTP clients, which may define connectors or
 * call the REST proxy.
 */
import type { RecogniserInput } from '../recogniserInput.ts';
import type { NameOccurrence, RecogniserResult } from '../recogniserResult.ts';
import { findNamesInEmbeddedFile } from './configuration.ts';
import { deduplicateNames, shiftOccurrence, toOccurrence } from './names.ts';

export function findInHttpRequests({ text }: RecogniserInput): RecogniserResult {
  let start = 0;
  const names = text.split(/^(?=###)/m).flatMap((request) => {
    const offset = start;
    start += request.length;
    return [...findNamesInBody(request), ...findNamesInUrl(request)].map((name) =>
      shiftOccurrence(name, offset),
    );
  });
  return { names: deduplicateNames(names) };
}

function findNamesInBody(request: string): readonly NameOccurrence[] {
  const start = request.search(/^\{(?!\{)/m);
  return start === -1
    ? []
    : findNamesInEmbeddedFile('.json', request.slice(start)).map((name) => shiftOccurrence(name, start));
}

function findNamesInUrl(request: string): readonly NameOccurrence[] {
  if (!/application\/vnd\.kafka|\/v3\/clusters\//.test(request)) return [];
  const url = /^(?:GET|POST|PUT|PATCH|DELETE) \S+\/topics\/([\w.-]+)(?![^\s/?])/m.exec(request);
  const value = url?.[1] ?? '';
  return url === null ? [] : toOccurrence({ value, start: url.index + url[0].length - value.length });
}
