/** The questions about a login: SASL's mechanism, and what it needs. */

import type { Localizer } from '../../base/localizer.ts';
import { endpointProblem } from '../../client/auth/tokenEndpoint.ts';
import { type ClusterDraft, dependsOnEncoding } from '../../connection/clusterDraft.ts';
import { type SaslMechanism, saslMechanisms, usesSasl } from '../../connection/savedCluster.ts';
import { askChoice, askText } from '../common/steps.ts';
import { awsSteps } from './askAws.ts';
import { type ClusterStep, changed, optionalStep, secretStep } from './clusterStep.ts';

export function loginSteps(words: Localizer): readonly ClusterStep[] {
  return [mechanismStep(words), ...credentialSteps(words), ...awsSteps(words)];
}

/** A password or a token, whichever the mechanism takes. */
export function credentialSteps(words: Localizer): readonly ClusterStep[] {
  return [...passwordSteps(words), ...tokenSteps(words)];
}

function mechanismStep(words: Localizer): ClusterStep {
  const details: Readonly<Record<SaslMechanism, string>> = {
    PLAIN: words.t(
      'Sends the user name and password as plain text. Also used for API keys of hosted clusters.',
    ),
    'SCRAM-SHA-256': words.t('User name, and a password that is never sent'),
    'SCRAM-SHA-512': words.t('User name, and a password that is never sent'),
    OAUTHBEARER: words.t('Uses a token that you paste or that a token endpoint issues.'),
    AWS_MSK_IAM: words.t(
      'Amazon MSK with IAM: AWS credentials from a profile, the environment, or access keys',
    ),
  };
  const choices = saslMechanisms.map((value) => ({ label: value, detail: details[value], value }));
  return {
    isNeeded: ({ saved }) => usesSasl(saved),
    ask: async (draft, place) => {
      const placeholder = words.t('Authentication mechanism (sasl.mechanism)');
      const answer = await askChoice(placeholder, choices, draft.saved.mechanism ?? 'PLAIN', place);
      return changed(draft, answer, (mechanism) => ({ mechanism }));
    },
  };
}

function passwordSteps(words: Localizer): readonly ClusterStep[] {
  const isNeeded = ({ saved }: ClusterDraft): boolean =>
    usesSasl(saved) && saved.mechanism !== 'OAUTHBEARER' && saved.mechanism !== 'AWS_MSK_IAM';
  const prompt = words.t('Password (saved in VS Code secret storage)');
  return [
    {
      isNeeded,
      ask: async (draft, place) => {
        const needed = words.t('Enter a user name.');
        const problem = (text: string) => (text === '' ? needed : undefined);
        const question = { prompt: words.t('User name'), value: draft.saved.username ?? '', problem };
        return changed(draft, await askText(question, place), (username) => ({ username }));
      },
    },
    secretStep('password', { prompt }, isNeeded, words),
  ];
}

function tokenSteps(words: Localizer): readonly ClusterStep[] {
  const isNeeded = ({ saved }: ClusterDraft): boolean => usesSasl(saved) && saved.mechanism === 'OAUTHBEARER';
  const fetches = (draft: ClusterDraft): boolean =>
    isNeeded(draft) && (draft.saved.tokenEndpoint ?? '') !== '';
  const pastes = (draft: ClusterDraft): boolean => isNeeded(draft) && !fetches(draft);
  const endpoint = {
    prompt: words.t('Token endpoint URL. Leave it empty to paste a token.'),
    isNeeded,
    problem: (text: string) => (text === '' ? undefined : endpointProblemText(text, words)),
  };
  const scope = words.t('Scope, if the token endpoint requires one');
  return [
    optionalStep('tokenEndpoint', endpoint),
    optionalStep('clientId', { prompt: words.t('Client ID'), isNeeded: fetches }),
    secretStep('clientSecret', { prompt: words.t('Client secret') }, fetches, words),
    encodingStep((draft) => fetches(draft) && dependsOnEncoding(draft), words),
    optionalStep('scope', { prompt: scope, isNeeded: fetches }),
    secretStep('token', { prompt: words.t('Token (JWT)') }, pastes, words),
  ];
}

function encodingStep(isNeeded: (draft: ClusterDraft) => boolean, words: Localizer): ClusterStep {
  const choices = [
    {
      label: words.t('Send unchanged'),
      detail: words.t('Default of Kafka clients'),
      value: false,
    },
    {
      label: words.t('URL-encode'),
      detail: words.t('As in RFC 6749: sasl.oauthbearer.header.urlencode=true'),
      value: true,
    },
  ] as const;
  return {
    isNeeded,
    ask: async (draft, place) => {
      const placeholder = words.t('Special characters in the client ID and secret');
      const now = draft.saved.headerUrlencode ?? true;
      const answer = await askChoice<boolean>(placeholder, choices, now, place);
      return changed(draft, answer, (headerUrlencode) => ({ headerUrlencode }));
    },
  };
}

/** Why a token endpoint will not be asked, in words; undefined when it will. */
function endpointProblemText(address: string, words: Localizer): string | undefined {
  switch (endpointProblem(address)) {
    case 'noAddress':
      return words.t('The URL must start with https://.');
    case 'unencrypted':
      return words.t('The URL must start with https://. Otherwise, the client secret can be intercepted.');
    case undefined:
      return undefined;
  }
}
