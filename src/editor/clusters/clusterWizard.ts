/**
 * The wizards for adding, editing and importing a cluster. They only collect input. The caller tests and
 * saves the cluster.
 */
import type { Localizer } from '../../base/localizer.ts';
import type { ClusterDraft } from '../../services/savedClusters/clusterDraft.ts';
import { parseServers, type SecurityProtocol } from '../../services/savedClusters/savedCluster.ts';
import { promptChoice, promptText, runWizard } from '../common/wizard.ts';
import { applyToDraft, type ClusterStep } from './clusterStep.ts';
import { loginSteps } from './loginSteps.ts';
import { registrySteps } from './registrySteps.ts';
import { tlsSteps } from './tlsSteps.ts';

/** Returns undefined if the user cancels. */
export function promptForCluster(
  draft: ClusterDraft,
  isNew: boolean,
  l10n: Localizer,
): Promise<ClusterDraft | undefined> {
  const steps = [...connectionSteps(l10n), ...tlsSteps(l10n), ...registrySteps(l10n), readOnlyStep(l10n)];
  return runWizard(formatTitle(draft, isNew, l10n), steps, draft);
}

/**
 * Prompts only for the name and the access mode. Used for an imported cluster, whose address and credentials
 * are already known.
 */
export function promptForNameAndAccess(
  draft: ClusterDraft,
  _isNew: boolean,
  l10n: Localizer,
): Promise<ClusterDraft | undefined> {
  return runWizard(l10n.t('Import Cluster'), [nameStep(l10n), readOnlyStep(l10n)], draft);
}

/**
 * Opens at the input of the password or other secret, after a failed login. Back leads to the user name, the
 * mechanism and the address. For a login without a secret, it prompts for all settings.
 */
export function promptForLogin(
  draft: ClusterDraft,
  isNew: boolean,
  l10n: Localizer,
): Promise<ClusterDraft | undefined> {
  const steps = connectionSteps(l10n);
  const first = steps.find((step) => step.secret !== undefined && step.isNeeded?.(draft));
  if (first === undefined) return promptForCluster(draft, isNew, l10n);
  // Otherwise, the step would first offer to keep the rejected secret.
  const stored = new Set([...draft.stored].filter((field) => field !== first.secret));
  const title = formatTitle(draft, isNew, l10n);
  return runWizard<ClusterDraft>(title, steps, { ...draft, stored }, steps.indexOf(first));
}

export function promptForRegistry(
  draft: ClusterDraft,
  _isNew: boolean,
  l10n: Localizer,
): Promise<ClusterDraft | undefined> {
  return runWizard(draft.saved.name, registrySteps(l10n), draft);
}

function formatTitle(draft: ClusterDraft, isNew: boolean, l10n: Localizer): string {
  return isNew ? l10n.t('Connect to Kafka Cluster') : l10n.t('Edit Cluster {0}', draft.saved.name);
}

function connectionSteps(l10n: Localizer): readonly ClusterStep[] {
  return [serversStep(l10n), nameStep(l10n), protocolStep(l10n), ...loginSteps(l10n)];
}

function serversStep(l10n: Localizer): ClusterStep {
  return {
    run: async (draft, position) => {
      const result = await promptText(
        {
          prompt: l10n.t('Bootstrap servers: one or more host:port addresses, separated by commas'),
          placeholder: 'kafka-1.example.com:9092,kafka-2.example.com:9092',
          value: draft.saved.bootstrapServers.join(','),
          validate: (text) =>
            parseServers(text) === undefined
              ? l10n.t('Enter each server as host:port, for example localhost:9092.')
              : undefined,
        },
        position,
      );
      return applyToDraft(draft, result, (text) => ({ bootstrapServers: parseServers(text) ?? [] }));
    },
  };
}

function nameStep(l10n: Localizer): ClusterStep {
  return {
    run: async (draft, position) => {
      const value = draft.saved.name === '' ? (draft.saved.bootstrapServers[0] ?? '') : draft.saved.name;
      const prompt = l10n.t('Display name of the cluster');
      const validate = (text: string): string | undefined => {
        if (text === '') return l10n.t('Enter a name.');
        if (!draft.isNameTaken?.(text)) return undefined;
        return l10n.t('Enter another name. A cluster with this name already exists.');
      };
      return applyToDraft(draft, await promptText({ prompt, value, validate }, position), (name) => ({
        name,
      }));
    },
  };
}

function protocolStep(l10n: Localizer): ClusterStep {
  const choices: readonly { label: SecurityProtocol; detail: string; value: SecurityProtocol }[] = [
    { label: 'PLAINTEXT', value: 'PLAINTEXT', detail: l10n.t('No encryption, no authentication') },
    { label: 'SSL', value: 'SSL', detail: l10n.t('TLS encryption, optionally with a client certificate') },
    { label: 'SASL_SSL', value: 'SASL_SSL', detail: l10n.t('TLS encryption with SASL authentication') },
    {
      label: 'SASL_PLAINTEXT',
      value: 'SASL_PLAINTEXT',
      detail: l10n.t('SASL authentication without encryption. PLAIN passwords can be intercepted.'),
    },
  ];
  return {
    run: async (draft, position) => {
      const placeholder = l10n.t('Security protocol (security.protocol)');
      const result = await promptChoice(placeholder, choices, draft.saved.protocol, position);
      return applyToDraft(draft, result, (protocol) => ({ protocol }));
    },
  };
}

function readOnlyStep(l10n: Localizer): ClusterStep {
  return {
    run: async (draft, position) => {
      const choices = [
        { label: l10n.t('$(edit) Read and write'), value: false },
        {
          label: l10n.t('$(lock) Read-only'),
          detail: l10n.t('Recommended for production. You cannot publish, change, or delete anything.'),
          value: true,
        },
      ];
      const placeholder = l10n.t('Access mode');
      const result = await promptChoice(placeholder, choices, draft.saved.readOnly, position);
      return applyToDraft(draft, result, (readOnly) => ({ readOnly }));
    },
  };
}
