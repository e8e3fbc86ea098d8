/** The questions about a cluster that is added or edited. It only asks: the caller tests and saves. */
import type { Localizer } from '../../base/localizer.ts';
import type { ClusterDraft } from '../../connection/clusterDraft.ts';
import { parseServers, type SecurityProtocol } from '../../connection/savedCluster.ts';
import { askChoice, askSteps, askText } from '../common/steps.ts';
import { loginSteps } from './askLogin.ts';
import { registrySteps } from './askRegistry.ts';
import { tlsSteps } from './askTls.ts';
import { type ClusterStep, changed } from './clusterStep.ts';

/** @returns undefined when the user changes their mind */
export function askForCluster(
  draft: ClusterDraft,
  isNew: boolean,
  words: Localizer,
): Promise<ClusterDraft | undefined> {
  const title = isNew ? words.t('Connect to Kafka Cluster') : words.t('Edit Cluster {0}', draft.saved.name);
  return askSteps(title, stepsFor(words), draft);
}

/** Of a cluster whose address and login are known. */
export function askNameAndRights(
  draft: ClusterDraft,
  _isNew: boolean,
  words: Localizer,
): Promise<ClusterDraft | undefined> {
  return askSteps(words.t('Import Cluster'), [nameStep(words), readOnlyStep(words)], draft);
}

export function askForRegistry(
  draft: ClusterDraft,
  _isNew: boolean,
  words: Localizer,
): Promise<ClusterDraft | undefined> {
  return askSteps(draft.saved.name, registrySteps(words), draft);
}

function stepsFor(words: Localizer): readonly ClusterStep[] {
  return [
    serversStep(words),
    nameStep(words),
    protocolStep(words),
    ...loginSteps(words),
    ...tlsSteps(words),
    ...registrySteps(words),
    readOnlyStep(words),
  ];
}

function serversStep(words: Localizer): ClusterStep {
  return {
    ask: async (draft, place) => {
      const answer = await askText(
        {
          prompt: words.t('Bootstrap servers: one or more host:port addresses, separated by commas'),
          placeholder: 'kafka-1.example.com:9092,kafka-2.example.com:9092',
          value: draft.saved.bootstrapServers.join(','),
          problem: (text) =>
            parseServers(text) === undefined
              ? words.t('Enter each server as host:port, for example localhost:9092.')
              : undefined,
        },
        place,
      );
      return changed(draft, answer, (text) => ({ bootstrapServers: parseServers(text) ?? [] }));
    },
  };
}

function nameStep(words: Localizer): ClusterStep {
  return {
    ask: async (draft, place) => {
      const value = draft.saved.name === '' ? (draft.saved.bootstrapServers[0] ?? '') : draft.saved.name;
      const prompt = words.t('Display name of the cluster');
      const problem = (text: string) => (text === '' ? words.t('Enter a name.') : undefined);
      return changed(draft, await askText({ prompt, value, problem }, place), (name) => ({ name }));
    },
  };
}

function protocolStep(words: Localizer): ClusterStep {
  const choices: readonly { label: SecurityProtocol; detail: string; value: SecurityProtocol }[] = [
    { label: 'PLAINTEXT', value: 'PLAINTEXT', detail: words.t('No encryption, no authentication') },
    { label: 'SSL', value: 'SSL', detail: words.t('TLS encryption, optionally with a client certificate') },
    { label: 'SASL_SSL', value: 'SASL_SSL', detail: words.t('TLS encryption with SASL authentication') },
    {
      label: 'SASL_PLAINTEXT',
      value: 'SASL_PLAINTEXT',
      detail: words.t('SASL authentication without encryption. PLAIN passwords can be intercepted.'),
    },
  ];
  return {
    ask: async (draft, place) => {
      const placeholder = words.t('Security protocol (security.protocol)');
      const answer = await askChoice(placeholder, choices, draft.saved.protocol, place);
      return changed(draft, answer, (protocol) => ({ protocol }));
    },
  };
}

function readOnlyStep(words: Localizer): ClusterStep {
  return {
    ask: async (draft, place) => {
      const choices = [
        { label: words.t('$(edit) Read and write'), value: false },
        {
          label: words.t('$(lock) Read-only'),
          detail: words.t('Recommended for production. You cannot publish, change, or delete anything.'),
          value: true,
        },
      ];
      const placeholder = words.t('Access mode');
      const answer = await askChoice(placeholder, choices, draft.saved.readOnly, place);
      return changed(draft, answer, (readOnly) => ({ readOnly }));
    },
  };
}
