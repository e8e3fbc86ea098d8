/** Turns a consumer without a group into text. No text claims that it has processed a message. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ReaderDelivery, ReceivedRange, StandaloneReader } from './standaloneReader.ts';

export function describeReaderName(name: string, l10n: Localizer): string {
  return l10n.t('{0} (no group)', name || 'client.id=""');
}

/** Returns the words that follow the reader's name. */
export function describeReaderDelivery(delivery: ReaderDelivery, l10n: Localizer): string {
  const state = describeReaderDeliveryState(delivery, l10n);
  if (delivery.status !== 'fetching') return `${state}, ${describeReaderActivity(delivery, l10n)}`;
  return `${state}, ${l10n.t('fetching at offset {0}', delivery.position)}`;
}

export function describeReaderDeliveryState({ state }: ReaderDelivery, l10n: Localizer): string {
  switch (state) {
    case 'waiting':
      return l10n.t('not received');
    case 'received':
      return l10n.t('received');
    case 'skipped':
      return l10n.t('skipped without being received');
    case 'unknown':
      return l10n.t('unknown');
  }
}

export function describeReaderStatus({ status }: StandaloneReader, l10n: Localizer): string {
  switch (status) {
    case 'fetching':
      return l10n.t('fetching');
    case 'notFetching':
      return l10n.t('not fetching');
    case 'disconnected':
      return l10n.t('disconnected');
    case 'exited':
      return l10n.t('exited');
  }
}

/** Returns the status, with the last messages of a reader that no longer fetches. */
export function describeReaderActivity(reader: StandaloneReader, l10n: Localizer): string {
  const status = describeReaderStatus(reader, l10n);
  if (reader.status === 'fetching' || reader.lastReceived === undefined) return status;
  return l10n.t('{0} after receiving {1}', status, describeRange(reader.lastReceived, l10n));
}

export function explainStandaloneReader(l10n: Localizer): string {
  return l10n.t(
    'A consumer without a group commits nothing, so it is unknown which of the received messages it has processed.',
  );
}

function describeRange({ partition, firstOffset, lastOffset }: ReceivedRange, l10n: Localizer): string {
  if (firstOffset === lastOffset) return l10n.t('offset {0} of partition {1}', lastOffset, partition);
  return l10n.t('offsets {0}–{1} of partition {2}', firstOffset, lastOffset, partition);
}
