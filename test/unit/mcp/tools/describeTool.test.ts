import assert from 'node:assert/strict';
import { listGroups } from '../../../../src/mcp/tools/describeTool.ts';
import { OtherKafka } from '../../client/diagnosis/otherKafka.ts';

describe('the groups of the describe tool, on another Kafka', () => {
  async function readLags(topic?: string) {
    const kafka = new OtherKafka();
    const described = [await kafka.describeGroup()];
    const groups = await listGroups({ findings: { progress: kafka.reader } } as never, described, topic);
    const lags = groups.map(({ lag, isApproximate }) => `${isApproximate ? '~' : ''}${lag}`);
    return { lags, readCount: kafka.readCount };
  }

  it('have an exact lag in the requested topic', async () => {
    assert.deepEqual(await readLags('orders'), { lags: ['4'], readCount: 1 });
  });

  it('cause no reads for the overview or for another topic', async () => {
    assert.deepEqual(await readLags(), { lags: ['~6'], readCount: 0 });
    assert.deepEqual(await readLags('refunds'), { lags: [], readCount: 0 });
  });
});
