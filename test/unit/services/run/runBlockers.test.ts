/** Tests that a file with an error does not run. The fake service has no methods, so any call would throw. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import type { RunContext } from '../../../../src/services/run/runContext.ts';
import { runFile } from '../../../../src/services/run/runFile.ts';
import { createRunVariables } from '../../../../src/services/run/variables.ts';

const consumer = 'CONSUMER\ntopic: a\n';
const producer = 'PRODUCER\ntopic: a\n';

describe('run blockers', () => {
  for (const [text, line, reason = /./] of [
    [`${consumer}-- @expect: value.a = 1`, 3, /condition is not valid/],
    [`${consumer}-- @expect: offset + 1`, 3, /true or false/],
    [`${consumer}-- @expect:`, 3, /Write a condition/],
    [`${consumer}-- @expect: key == "{{missing}}"`, 3, /not defined/],
    [`${producer}{"id":"{{ORDER_2}}"}`, 3, /not defined.*write \{\{'\{\{ORDER_2\}\}'\}\}/],
    [`${consumer}-- @expect-count: many`, 3, /valid count/],
    [`${consumer}-- @expect-none: true`, 3, /takes no value/],
    [`${consumer}-- @expect-none\n-- @expect-count: 1`, 4, /second count/],
    [`${consumer}-- @expect-none\n-- @within: 5`, 4, /valid duration/],
    [`${consumer}-- @expct: true`, 3],
    [`${consumer}-- @expects-nothing`, 3],
    [`${consumer}-- @Expect: true`, 3],
    [`${consumer}  -- @expect: true`, 3],
    [`${consumer}expect: true`, 3],
    [`-- @expect: true\n${consumer}`, 1],
    [`${producer}-- @expect: true\n{}`, 3],
    [`${producer}{}\n-- @do: wait 1s`, 4],
    [`${producer}{}\n${consumer}-- @expect: true`, 4],
    [`${producer}{}\n-- @cluster: prod`, 4, /Move it above the value/],
    [`${producer}{}\n###\n-- @cluster: prod`, 5, /no block below/],
    [`${consumer}-- expect: true\n-- @within: 1s`, 4, /no expectation/],
    [`${consumer}-- @expect: true\n-- expect-none`, 4, /would be ignored/],
    [`${consumer}-- expect: key == 1`, 3, /would be ignored/],
    [`${consumer}from: 2026-03-01\n-- @expect-none`, 3, /read as offset 2026/],
    [`${consumer}-- @partition: 1\n-- @expect-none`, 3, /no effect here/],
    [`${producer}headers: source\n{}`, 3, /has no "="/],
    [`${producer}-- @header: source=web\n{}`, 3, /is not sent/],
    [`${producer}-- @key: 17\n{}`, 3, /is not sent/],
    [`${producer}Key: 17\n{}`, 3, /message includes/],
    [`${producer}{}\nkey: 17`, 4, /must be above the value/],
    [`${producer}# an order\n{}`, 3, /comment starts with/],
    ['-- @do: kill two', 1, /valid step/],
    ['-- @do: fault Fetch disconnect group=a', 1, /cannot be limited to a group/],
    ['-- @do: fault registry', 1, /requires an Eddy cluster/],
    ['-- @do: wait 1s\n-- @do: kill 2', 2, /requires an Eddy cluster/],
    [`${producer}{}\n###\n${consumer}-- @cluster: prod`, 5, /cluster "prod"/],
    [`-- @cluster: prod\n${producer}{{region}}`, 2, /cluster "prod"/],
    ['-- nothing', 1, /no PRODUCER or CONSUMER/],
  ] as const) {
    it(`does not run ${JSON.stringify(text)}`, async () => {
      const service = { profile: { id: 'a', name: 'staging' } };
      const { signal } = new AbortController();
      const context = {
        service,
        signal,
        l10n: englishLocalizer,
        variables: createRunVariables(),
      } as RunContext;
      const [first] = await runFile(parseKafkaFile(text), context);
      assert.deepEqual([first?.kind, first?.title], ['problem', `Line ${line}`]);
      assert.match(first?.text ?? '', reason);
    });
  }
});
