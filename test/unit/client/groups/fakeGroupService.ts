/** A fake service with one group on one partition, for the tests of stalls, progress and skipping. */
import type { ReadHandlers, Reading, ReadOptions } from '../../../../src/client/clusterService.ts';
import type { KafkaError } from '../../../../src/client/errors.ts';
import type { GroupDetail, PartitionOffset } from '../../../../src/client/model.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';

export const topic = 'orders';

export class FakeGroupService {
  profile = { id: 'test', name: 'Test', bootstrapServers: [], readOnly: false };
  /** The offsets that hold a message. The other offsets before `end` are transaction markers. */
  messages = [0, 1, 2];
  end = 3;
  /** The first offset of an open transaction. */
  openFrom = Number.POSITIVE_INFINITY;
  committed: number | undefined = 2;
  /** The client ID of the only member, or undefined for an empty group. */
  clientId: string | undefined = 'stock-1';
  type: GroupDetail['type'] = 'classic';
  coordinator = 1;
  readError: KafkaError | undefined;
  /** The errors of the next commits. */
  commitErrors: KafkaError[] = [];
  reads = 0;
  describes = 0;

  readonly admin = {
    removeMembers: async () => [],
    alterGroupOffsets: async (_groupId: string, offsets: readonly PartitionOffset[]) => {
      const error = this.commitErrors.shift();
      if (error !== undefined) return { items: [], failures: offsets.map((item) => ({ ...item, error })) };
      this.committed = offsets[0]?.offset;
      return { items: offsets, failures: [] };
    },
  };

  get group(): GroupDetail {
    const { clientId, type, end } = this;
    const position =
      type === 'share'
        ? { committed: undefined, startOffset: this.committed }
        : { committed: this.committed };
    const assignment = [{ topic, partitions: [0] }];
    return {
      groupId: 'stock',
      state: clientId === undefined ? 'Empty' : 'Stable',
      type,
      protocolType: 'consumer',
      protocol: 'range',
      coordinator: this.coordinator,
      members: clientId === undefined ? [] : [{ memberId: clientId, clientId, host: '', assignment }],
      partitions: [
        { topic, partition: 0, start: 0, end, ...position, lag: undefined, removed: 0, memberId: clientId },
      ],
    };
  }

  async describeGroup(): Promise<GroupDetail> {
    this.describes++;
    return this.group;
  }

  async eddy(): Promise<undefined> {
    return undefined;
  }

  async offsets() {
    return [{ topic, partition: 0, low: 0, high: Math.min(this.end, this.openFrom) }];
  }

  async read({ ranges }: ReadOptions, handlers: ReadHandlers): Promise<Reading> {
    this.reads++;
    const offsets = this.messages.filter((offset) =>
      ranges.some((range) => offset >= range.offset && offset < (range.until ?? this.end)),
    );
    if (this.readError !== undefined) handlers.onError(this.readError);
    else await handlers.onRecords(offsets.map((offset) => ({ offset }) as StoredRecord));
    return {
      done: Promise.resolve(),
      pause: () => undefined,
      resume: () => undefined,
      close: async () => undefined,
    };
  }
}
