/** The questions about a cluster's schema registry: its URL, and then what that URL makes necessary. */

import type { Localizer } from '../../base/localizer.ts';
import { endpointProblem } from '../../client/auth/tokenEndpoint.ts';
import {
  isApicurio,
  registryDraft,
  withRegistryDraft,
  withRegistryUrl,
} from '../../connection/registryDraft.ts';
import { parseRegistryUrl, type SavedRegistry } from '../../connection/savedRegistry.ts';
import { type Answer, askChoice, askText, mapped, type StepPlace } from '../common/steps.ts';
import { credentialSteps } from './askLogin.ts';
import { authorityStep, identitySteps } from './askTls.ts';
import { type ClusterStep, changed } from './clusterStep.ts';

export function registrySteps(words: Localizer): readonly ClusterStep[] {
  const asOfCluster = [
    ...credentialSteps(words),
    authorityStep(words),
    ...identitySteps(words.t('Client certificate, if the registry requires one'), words),
  ];
  return [
    urlStep(words),
    authStep(words),
    ...asOfCluster.map(ofRegistry),
    cloudStep('logicalCluster', words.t('ID of the registry in Confluent Cloud (lsrc-…)')),
    cloudStep('identityPool', words.t('ID of the identity pool (pool-…)')),
    idStep(words),
  ].map((step) => ({
    ...step,
    ask: (draft, place) => step.ask(draft, { ...place, title: words.t('{0}: Schema Registry', place.title) }),
  }));
}

function ofRegistry(step: ClusterStep): ClusterStep {
  return {
    isNeeded: (draft) => step.isNeeded?.(registryDraft(draft)) ?? true,
    ask: async (draft, place) =>
      mapped(await step.ask(registryDraft(draft), place), (answered) => withRegistryDraft(draft, answered)),
  };
}

function urlStep(words: Localizer): ClusterStep {
  const question = {
    prompt: words.t('Schema registry URL. Leave it empty if there is none.'),
    placeholder: 'https://registry.example.com:8081',
    problem: (text: string) =>
      text === '' || parseRegistryUrl(text) !== undefined
        ? undefined
        : words.t('Enter a URL such as http://localhost:8081. The login follows in the next step.'),
  };
  return {
    ask: async (draft, place) => {
      const answer = await askText({ ...question, value: draft.saved.schemaRegistry?.url ?? '' }, place);
      return mapped(answer, (text) => withRegistryUrl(draft, text));
    },
  };
}

function authStep(words: Localizer): ClusterStep {
  return fieldStep(
    'auth',
    () => true,
    ({ url, auth }, place) => {
      const description =
        endpointProblem(url) === 'unencrypted' ? words.t('can be intercepted without https://') : '';
      const choices = [
        { label: words.t('None'), value: undefined },
        {
          label: words.t('User name and password'),
          description,
          detail: words.t('Also used for API keys of hosted registries.'),
          value: 'basic',
        },
        {
          label: words.t('Bearer token'),
          description,
          detail: words.t('Uses a token that you paste or that a token endpoint issues.'),
          value: 'bearer',
        },
      ] as const;
      return askChoice<SavedRegistry['auth']>(
        words.t('Authentication of the schema registry'),
        choices,
        auth,
        place,
      );
    },
  );
}

function cloudStep(field: 'logicalCluster' | 'identityPool', prompt: string): ClusterStep {
  return fieldStep(
    field,
    ({ auth, url, [field]: value }) =>
      auth === 'bearer' && (url.includes('.confluent.cloud') || value !== undefined),
    (registry, place) => askText({ prompt, value: registry[field] ?? '' }, place),
  );
}

function idStep(words: Localizer): ClusterStep {
  const choices = [
    { label: words.t('{0} bytes', 4), detail: 'Apicurio 3, Confluent', value: undefined },
    { label: words.t('{0} bytes', 8), detail: 'Apicurio 2', value: 8 },
  ] as const;
  const placeholder = words.t('Length of the schema ID that your serializers write');
  return fieldStep(
    'idBytes',
    ({ url }) => isApicurio(url),
    ({ idBytes }, place) => askChoice<8 | undefined>(placeholder, choices, idBytes, place),
  );
}

function fieldStep<Field extends keyof SavedRegistry>(
  field: Field,
  isNeeded: (registry: SavedRegistry) => boolean,
  ask: (registry: SavedRegistry, place: StepPlace) => Promise<Answer<SavedRegistry[Field]>>,
): ClusterStep {
  return {
    isNeeded: ({ saved }) => saved.schemaRegistry !== undefined && isNeeded(saved.schemaRegistry),
    ask: async (draft, place) => {
      const registry = draft.saved.schemaRegistry ?? { url: '' };
      return changed(draft, await ask(registry, place), (value) => ({
        schemaRegistry: { ...registry, [field]: value },
      }));
    },
  };
}
