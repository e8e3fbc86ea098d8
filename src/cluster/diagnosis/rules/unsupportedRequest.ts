/**
 * Reports a request with an unsupported API or version. Like Kafka, the broker closes the connection without
 * a response, so the client's own error does not name the cause.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { getClientLibrary } from '../clientFamily.ts';
import type { ClusterState } from '../clusterState.ts';
import type { ClientActivity, RequestUnsupported } from '../events.ts';
import type { Check, Problem, Rule, Subject } from '../rule.ts';

type Evidence = Pick<RequestUnsupported, 'apiKey' | 'version' | 'api'>;

const maxTracked = 100;
/** A client that has crashed sends nothing more, so its finding must last until the user looks for it. */
const retentionMs = 300_000;
const maxPlausibleVersion = 99;

/** The bytes of another protocol can have the form of a request header, but with arbitrary numbers. */
function isKafkaRequest({ apiKey, version }: RequestUnsupported): boolean {
  return apiKey >= 0 && version >= 0 && version <= maxPlausibleVersion;
}

class UnsupportedRequestCheck implements Check<Evidence> {
  /** The latest unsupported request, by API and client ID. */
  readonly #requests = new BoundedMap<string, RequestUnsupported>(maxTracked);

  observe(activity: ClientActivity): void {
    if (activity.type === 'requestUnsupported' && isKafkaRequest(activity))
      this.#requests.set(`${activity.api?.name ?? activity.apiKey} ${activity.client.clientId}`, activity);
    else if (activity.type === 'requestSent')
      this.#requests.delete(`${activity.api} ${activity.client.clientId}`);
  }

  evaluate({ now }: ClusterState): readonly Problem<Evidence>[] {
    return [...this.#requests].flatMap(([key, { at, client, apiKey, version, api }]) => {
      if (now - at >= retentionMs) return [];
      // The request has no known group, and only a producer's code is located by its client ID.
      const subject = { role: 'producer', clientId: client.clientId, family: client.family } as const;
      const plainApi = api && { name: api.name, minVersion: api.minVersion, maxVersion: api.maxVersion };
      return { key, subject, evidence: { apiKey, version, api: plainApi } };
    });
  }
}

function describeRequest(clientId: string, { apiKey, version, api }: Evidence, l10n: Localizer): string {
  if (api === undefined)
    return l10n.t(
      'Client {0} sent v{1} of the API with key {2}. Eddy does not support this API, and closed the connection.',
      clientId,
      version,
      apiKey,
    );
  return l10n.t(
    'Client {0} sent {1} v{2}. Eddy supports only v{3} to v{4}, and closed the connection.',
    clientId,
    api.name,
    version,
    api.minVersion,
    api.maxVersion,
  );
}

function describeUpgrade(subject: Subject, l10n: Localizer): string {
  switch (getClientLibrary(subject)) {
    case 'faust':
      // Faust does not negotiate the CreateTopics version with aiokafka 0.12.
      return l10n.t('Use faust-streaming 0.15.6 with aiokafka 0.15.');
    case 'sarama':
      return l10n.t('Upgrade Sarama, and set Config.Version to V2_1_0_0 or later.');
    default:
      return l10n.t(
        'Upgrade the client library. If its configuration names a Kafka version, use 2.1 or later.',
      );
  }
}

function describeFix(subject: Subject, { version, api }: Evidence, l10n: Localizer): string {
  if (api === undefined)
    return l10n.t('Turn off the client feature that uses this API, or use a Kafka cluster that supports it.');
  if (version > api.maxVersion)
    return l10n.t('Update Eddy, or configure the client for an older version of Kafka.');
  return `${l10n.t('Kafka 4 rejects this version too.')} ${describeUpgrade(subject, l10n)}`;
}

export const unsupportedRequest: Rule<Evidence> = {
  id: 'unsupported-request',
  description: 'A client sends an API or a version that the brokers do not support.',
  severity: 'error',
  needsActivity: true,
  createCheck: () => new UnsupportedRequestCheck(),
  explain: ({ subject, evidence }, l10n) => ({
    label: l10n.t('unsupported request'),
    message: describeRequest(subject.clientId ?? '', evidence, l10n),
    fix: describeFix(subject, evidence, l10n),
  }),
};
