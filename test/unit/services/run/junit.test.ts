/** The JUnit report of `eddy run`. */
import assert from 'node:assert/strict';
import { formatJunitXml } from '../../../../src/services/run/junit.ts';
import type { ActionResult } from '../../../../src/services/run/outcome.ts';

function result(state: ActionResult['state'], text = ''): ActionResult {
  return { kind: 'expectation', state, text, title: state, line: 0, ms: 250, messages: [] };
}

describe('formatJunitXml', () => {
  it('counts the results of each file and of all files', () => {
    const xml = formatJunitXml([
      { path: 'a.kafka', results: [result('passed'), result('failed')] },
      { path: 'b.kafka', results: [result('errored'), result('skipped')] },
    ]);
    assert.match(xml, /<testsuites name="eddy" tests="4" failures="1" errors="1" time="1.000">/);
    assert.match(
      xml,
      /<testsuite name="a.kafka" tests="2" failures="1" errors="0" time="0.500" skipped="0">/,
    );
    assert.match(
      xml,
      /<testsuite name="b.kafka" tests="2" failures="0" errors="1" time="0.500" skipped="1">/,
    );
  });

  it('numbers lines from 1, and uses the first line of a failure as its message', () => {
    const xml = formatJunitXml([{ path: 'a.kafka', results: [result('failed', 'first\nsecond')] }]);
    assert.match(xml, / line="1" time="0.250">\s*<failure message="first">first\nsecond<\/failure>/);
  });

  it('adds the warnings to the test case, whether it passed or failed', () => {
    const warnings = ['Warning: a < b'];
    const results = [result('passed'), result('failed', 'first')].map((item) => ({ ...item, warnings }));
    const xml = formatJunitXml([{ path: 'a.kafka', results }]);
    assert.match(xml, /name="passed"[^>]*>\s*<system-out>Warning: a &lt; b<\/system-out>\s*<\/testcase>/);
    assert.match(xml, /<failure message="first">first\nWarning: a &lt; b<\/failure>/);
  });

  it('escapes markup, and replaces characters that XML cannot contain', () => {
    const xml = formatJunitXml([
      { path: 'a.kafka', results: [result('errored', '<a b="&">\u0000\ud800한😀')] },
    ]);
    assert.ok(xml.includes('<error message="&lt;a b=&quot;&amp;&quot;&gt;\ufffd\ufffd한😀">'), xml);
  });
});
