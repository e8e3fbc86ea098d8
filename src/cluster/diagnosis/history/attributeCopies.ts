/** Assigns the dead letters and retry copies of a message to its groups, and follows the retries. */
import { removeFailureSuffix } from '../../../formats/naming/derivedTopics.ts';
import type { ClientProcess } from '../connections/clientProcess.ts';
import { type DeadLetterLink, maxLinksPerMessage } from './deadLetterLinks.ts';
import type { GroupCopy, GroupDelivery } from './messageHistory.ts';

export interface CopySource {
  findWriter(copy: DeadLetterLink): ClientProcess | undefined;
  /** Returns the process that reads the original's partition for the group. */
  findConsumer(groupId: string): ClientProcess | undefined;
  listDeliveries(copy: DeadLetterLink): readonly GroupDelivery[];
  /** Returns the copies that name this copy, instead of the first message, as their original. */
  listCopies(copy: DeadLetterLink): readonly DeadLetterLink[];
}

export function attributeCopies(
  deliveries: readonly GroupDelivery[],
  links: readonly DeadLetterLink[],
  source: CopySource,
): readonly GroupDelivery[] {
  const owners = links.map((link) => findOwner(link, deliveries, source));
  return deliveries.map((delivery) => {
    const own = links.filter((_, index) => owners[index] === delivery);
    if (own.length === 0) return delivery;
    const chain = addLaterCopies(own, delivery.group, source);
    // An omitted copy can still be waiting, so the commits of the others prove nothing.
    const isComplete = Math.max(links.length, chain.length) < maxLinksPerMessage;
    const copies = chain.map((link): GroupCopy => {
      if (link.kind !== 'retry' || !isComplete) return { link };
      return { link, retry: findRetry(source.listDeliveries(link), delivery.group, deliveries) };
    });
    // The copy proves that this message has failed.
    const repeat = delivery.repeat && { ...delivery.repeat, isShared: undefined, failedBroker: undefined };
    return { ...delivery, repeat, copies, isExceptional: true };
  });
}

/** Without a header, the owner is known only if no other receiver can have written the copy. */
function findOwner(
  link: DeadLetterLink,
  deliveries: readonly GroupDelivery[],
  source: CopySource,
): GroupDelivery | undefined {
  const named = link.group;
  if (named !== undefined) {
    const exact = deliveries.find(({ group }) => group === named);
    return exact ?? deliveries.find(({ group }) => retriesFor(named, group));
  }
  const writer = source.findWriter(link);
  const candidates = deliveries.filter(
    ({ group, count }) => count !== 0 && mayBeSameProgram(writer, source.findConsumer(group)),
  );
  const [owner] = candidates;
  return candidates.length === 1 && owner?.count !== undefined ? owner : undefined;
}

/** Compares programs instead of processes, because the consumer can have restarted since the failure. */
function mayBeSameProgram(a: ClientProcess | undefined, b: ClientProcess | undefined): boolean {
  if (a?.program === undefined || b?.program === undefined) return true;
  return a.program === b.program && a.folder === b.folder;
}

function addLaterCopies(
  links: readonly DeadLetterLink[],
  groupId: string,
  source: CopySource,
): readonly DeadLetterLink[] {
  const chain = [...links];
  // The loop also visits the links that it appends.
  for (const link of chain) {
    if (link.kind !== 'retry' || chain.length >= maxLinksPerMessage) continue;
    const retryGroup = findRetry(source.listDeliveries(link), groupId, [])?.group;
    const isOwn = ({ group = groupId }: DeadLetterLink): boolean => group === groupId || group === retryGroup;
    chain.push(...source.listCopies(link).filter(isOwn));
  }
  return chain;
}

/** Returns the delivery to the group's own retry group, or to a single reader that serves no other group. */
function findRetry(
  retries: readonly GroupDelivery[],
  groupId: string,
  originals: readonly GroupDelivery[],
): GroupDelivery | undefined {
  const own = retries.find(({ group }) => retriesFor(group, groupId));
  if (own !== undefined || retries.length > 1) return own;
  return retries.find((retry) => !originals.some(({ group }) => retriesFor(retry.group, group)));
}

function retriesFor(retryGroupId: string, groupId: string): boolean {
  return retryGroupId === groupId || removeFailureSuffix(retryGroupId) === groupId;
}
