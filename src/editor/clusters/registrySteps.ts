/**
 * The wizard steps for a cluster's schema registry. The URL comes first and determines which other steps are
 * needed.
 */

import type { Localizer } from '../../base/localizer.ts';
import { endpointProblem } from '../../client/auth/tokenEndpoint.ts';
import {
  toRegistryDraft,
  withRegistryDraft,
  withRegistryUrl,
} from '../../services/savedClusters/registryDraft.ts';
import {
  isApicurio,
  parseRegistryUrl,
  type SavedRegistry,
} from '../../services/savedClusters/savedRegistry.ts';
import {
  mapStepResult,
  promptChoice,
  promptText,
  type StepHeader,
  type StepResult,
} from '../common/wizard.ts';
import { applyToDraft, type ClusterStep } from './clusterStep.ts';
import { credentialSteps } from './loginSteps.ts';
import { authoritySteps, identitySteps } from './tlsSteps.ts';

export function registrySteps(l10n: Localizer): readonly ClusterStep[] {
  const sharedSteps = [
    ...credentialSteps(l10n),
    ...authoritySteps(l10n),
    ...identitySteps(l10n.t('Client certificate, if the registry requires one'), l10n),
  ];
  return [
    urlStep(l10n),
    authStep(l10n),
    ...sharedSteps.map(adaptToRegistry),
    cloudStep('logicalCluster', l10n.t('ID of the registry in Confluent Cloud (lsrc-…)')),
    cloudStep('identityPool', l10n.t('ID of the identity pool (pool-…)')),
    idLengthStep(l10n),
    idKindStep(l10n),
  ].map((step) => ({
    ...step,
    run: (draft, position) =>
      step.run(draft, { ...position, title: l10n.t('{0}: Schema Registry', position.title) }),
  }));
}

function adaptToRegistry(step: ClusterStep): ClusterStep {
  return {
    isNeeded: (draft) => step.isNeeded?.(toRegistryDraft(draft)) ?? true,
    run: async (draft, position) =>
      mapStepResult(await step.run(toRegistryDraft(draft), position), (updated) =>
        withRegistryDraft(draft, updated),
      ),
  };
}

function urlStep(l10n: Localizer): ClusterStep {
  const options = {
    prompt: l10n.t('Schema registry URL. Leave it empty if there is none.'),
    placeholder: 'https://registry.example.com:8081',
    validate: (text: string) =>
      text === '' || parseRegistryUrl(text) !== undefined
        ? undefined
        : l10n.t('Enter a URL such as http://localhost:8081. You enter credentials in the next step.'),
  };
  return {
    run: async (draft, position) => {
      const result = await promptText({ ...options, value: draft.saved.schemaRegistry?.url ?? '' }, position);
      return mapStepResult(result, (text) => withRegistryUrl(draft, text));
    },
  };
}

function authStep(l10n: Localizer): ClusterStep {
  return fieldStep(
    'auth',
    () => true,
    ({ url, auth }, position) => {
      const description =
        endpointProblem(url) === 'unencrypted' ? l10n.t('can be intercepted without https://') : '';
      const choices = [
        { label: l10n.t('None'), value: undefined },
        {
          label: l10n.t('User name and password'),
          description,
          detail: l10n.t('Also used for API keys of hosted registries.'),
          value: 'basic',
        },
        {
          label: l10n.t('Bearer token'),
          description,
          detail: l10n.t('Uses a token that you paste or that a token endpoint issues.'),
          value: 'bearer',
        },
      ] as const;
      return promptChoice<SavedRegistry['auth']>(
        l10n.t('Authentication of the schema registry'),
        choices,
        auth,
        position,
      );
    },
  );
}

function cloudStep(field: 'logicalCluster' | 'identityPool', prompt: string): ClusterStep {
  return fieldStep(
    field,
    ({ auth, url, [field]: value }) =>
      auth === 'bearer' && (url.includes('.confluent.cloud') || value !== undefined),
    (registry, position) => promptText({ prompt, value: registry[field] ?? '' }, position),
  );
}

function idLengthStep(l10n: Localizer): ClusterStep {
  const choices = [
    { label: l10n.t('{0} bytes', 4), detail: 'Apicurio 3, Confluent', value: undefined },
    { label: l10n.t('{0} bytes', 8), detail: 'Apicurio 2', value: 8 },
  ] as const;
  const placeholder = l10n.t('Length of the schema ID that your serializers write');
  return fieldStep(
    'idBytes',
    ({ url }) => isApicurio(url),
    ({ idBytes }, position) => promptChoice<8 | undefined>(placeholder, choices, idBytes, position),
  );
}

function idKindStep(l10n: Localizer): ClusterStep {
  const choices = [
    { label: 'contentId', detail: 'Apicurio 3, Confluent', value: 'contentId' },
    { label: 'globalId', detail: 'Apicurio 2', value: 'globalId' },
  ] as const;
  const placeholder = l10n.t('Kind of schema ID that your serializers write');
  return fieldStep(
    'idKind',
    ({ url }) => isApicurio(url),
    ({ idKind, idBytes }, position) => {
      if (idBytes === 8)
        return promptChoice<SavedRegistry['idKind']>(placeholder, choices, idKind ?? 'globalId', position);
      const automatic = { label: l10n.t('Detect automatically'), value: undefined };
      return promptChoice<SavedRegistry['idKind']>(placeholder, [automatic, ...choices], idKind, position);
    },
  );
}

function fieldStep<Field extends keyof SavedRegistry>(
  field: Field,
  isNeeded: (registry: SavedRegistry) => boolean,
  prompt: (registry: SavedRegistry, position: StepHeader) => Promise<StepResult<SavedRegistry[Field]>>,
): ClusterStep {
  return {
    isNeeded: ({ saved }) => saved.schemaRegistry !== undefined && isNeeded(saved.schemaRegistry),
    run: async (draft, position) => {
      const registry = draft.saved.schemaRegistry ?? { url: '' };
      return applyToDraft(draft, await prompt(registry, position), (value) => ({
        schemaRegistry: { ...registry, [field]: value },
      }));
    },
  };
}
