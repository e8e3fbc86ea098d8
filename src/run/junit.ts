/**
 * The results of runs as JUnit XML: a suite for each file, a case for each expectation and for whatever ended
 * a run. Pure.
 */
import { countOf, isTest, type Result, resultLines } from './outcome.ts';

export interface FileResults {
  readonly path: string;
  readonly results: readonly Result[];
}

const elements = { failed: 'failure', errored: 'error', skipped: 'skipped' } as const;

export function junitXml(files: readonly FileResults[]): string {
  const all = files.flatMap(({ results }) => results);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${attributes({ name: 'eddy', ...totals(all) })}>`,
    ...files.flatMap(({ path, results }) => [
      `  <testsuite ${attributes({ name: path, ...totals(results), skipped: countOf(results, 'skipped') })}>`,
      ...results.filter(isTest).map((result) => testCase(path, result)),
      `    <system-out>${escaped(results.flatMap(resultLines).join('\n'))}</system-out>`,
      '  </testsuite>',
    ]),
    '</testsuites>\n',
  ].join('\n');
}

function testCase(path: string, { state, title, line, ms, text }: Result): string {
  const open = `    <testcase ${attributes({ name: title, classname: path, file: path, line: line + 1, time: time(ms) })}`;
  if (state === 'passed') return `${open}/>`;
  const element = elements[state];
  const message = attributes({ message: text.split('\n')[0] ?? '' });
  return `${open}>\n      <${element} ${message}>${escaped(text)}</${element}>\n    </testcase>`;
}

type Attributes = Readonly<Record<string, string | number>>;

function totals(results: readonly Result[]): Attributes {
  return {
    tests: results.filter(isTest).length,
    failures: countOf(results, 'failed'),
    errors: countOf(results, 'errored'),
    time: time(results.reduce((sum, { ms }) => sum + ms, 0)),
  };
}

function time(ms: number): string {
  return (ms / 1000).toFixed(3);
}

function attributes(values: Attributes): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}="${escaped(String(value))}"`)
    .join(' ');
}

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** XML 1.0 has no way to write most control characters. */
function escaped(text: string): string {
  return text.replace(
    /[&<>"]|[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu,
    (one) => entities[one] ?? '\ufffd',
  );
}
