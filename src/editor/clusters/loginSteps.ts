/** The wizard steps for SASL authentication: the mechanism and its credentials. */

import type { Localizer } from '../../base/localizer.ts';
import { endpointProblem } from '../../client/auth/tokenEndpoint.ts';
import { type ClusterDraft, dependsOnEncoding } from '../../services/savedClusters/clusterDraft.ts';
import { type SaslMechanism, saslMechanisms, usesSasl } from '../../services/savedClusters/savedCluster.ts';
import { promptChoice, promptText } from '../common/wizard.ts';
import { awsSteps } from './awsSteps.ts';
import { applyToDraft, type ClusterStep, optionalStep, secretStep } from './clusterStep.ts';

export function loginSteps(l10n: Localizer): readonly ClusterStep[] {
  return [mechanismStep(l10n), ...credentialSteps(l10n), ...awsSteps(l10n)];
}

/** Prompts for a password or a token, depending on the mechanism. */
export function credentialSteps(l10n: Localizer): readonly ClusterStep[] {
  return [...passwordSteps(l10n), ...tokenSteps(l10n)];
}

function mechanismStep(l10n: Localizer): ClusterStep {
  const details: Readonly<Record<SaslMechanism, string>> = {
    PLAIN: l10n.t(
      'Sends the user name and password as plain text. Also used for API keys of hosted clusters.',
    ),
    'SCRAM-SHA-256': l10n.t('User name, and a password that is never sent'),
    'SCRAM-SHA-512': l10n.t('User name, and a password that is never sent'),
    OAUTHBEARER: l10n.t('Uses a token that you paste or that a token endpoint issues.'),
    AWS_MSK_IAM: l10n.t(
      'Amazon MSK with IAM: AWS credentials from a profile, the environment, or access keys',
    ),
  };
  const choices = saslMechanisms.map((value) => ({ label: value, detail: details[value], value }));
  return {
    isNeeded: ({ saved }) => usesSasl(saved),
    run: async (draft, position) => {
      const placeholder = l10n.t('Authentication mechanism (sasl.mechanism)');
      const result = await promptChoice(placeholder, choices, draft.saved.mechanism ?? 'PLAIN', position);
      return applyToDraft(draft, result, (mechanism) => ({ mechanism }));
    },
  };
}

function passwordSteps(l10n: Localizer): readonly ClusterStep[] {
  const isNeeded = ({ saved }: ClusterDraft): boolean =>
    usesSasl(saved) && saved.mechanism !== 'OAUTHBEARER' && saved.mechanism !== 'AWS_MSK_IAM';
  const prompt = l10n.t('Password (saved in VS Code secret storage)');
  return [
    {
      isNeeded,
      run: async (draft, position) => {
        const requiredMessage = l10n.t('Enter a user name.');
        const validate = (text: string) => (text === '' ? requiredMessage : undefined);
        const options = { prompt: l10n.t('User name'), value: draft.saved.username ?? '', validate };
        return applyToDraft(draft, await promptText(options, position), (username) => ({ username }));
      },
    },
    secretStep('password', { prompt }, isNeeded, l10n),
  ];
}

function tokenSteps(l10n: Localizer): readonly ClusterStep[] {
  const isNeeded = ({ saved }: ClusterDraft): boolean => usesSasl(saved) && saved.mechanism === 'OAUTHBEARER';
  const usesTokenEndpoint = (draft: ClusterDraft): boolean =>
    isNeeded(draft) && (draft.saved.tokenEndpoint ?? '') !== '';
  const usesPastedToken = (draft: ClusterDraft): boolean => isNeeded(draft) && !usesTokenEndpoint(draft);
  const endpoint = {
    prompt: l10n.t('Token endpoint URL. Leave it empty to paste a token.'),
    isNeeded,
    validate: (text: string) => (text === '' ? undefined : endpointProblemText(text, l10n)),
  };
  const scope = l10n.t('Scope, if the token endpoint requires one');
  return [
    optionalStep('tokenEndpoint', endpoint),
    optionalStep('clientId', { prompt: l10n.t('Client ID'), isNeeded: usesTokenEndpoint }),
    secretStep('clientSecret', { prompt: l10n.t('Client secret') }, usesTokenEndpoint, l10n),
    encodingStep((draft) => usesTokenEndpoint(draft) && dependsOnEncoding(draft), l10n),
    optionalStep('scope', { prompt: scope, isNeeded: usesTokenEndpoint }),
    secretStep('token', { prompt: l10n.t('Token (JWT)') }, usesPastedToken, l10n),
  ];
}

function encodingStep(isNeeded: (draft: ClusterDraft) => boolean, l10n: Localizer): ClusterStep {
  const choices = [
    {
      label: l10n.t('Send unchanged'),
      detail: l10n.t('Default of Kafka clients'),
      value: false,
    },
    {
      label: l10n.t('URL-encode'),
      detail: l10n.t('As in RFC 6749: sasl.oauthbearer.header.urlencode=true'),
      value: true,
    },
  ] as const;
  return {
    isNeeded,
    run: async (draft, position) => {
      const placeholder = l10n.t('Special characters in the client ID and secret');
      const current = draft.saved.headerUrlencode ?? true;
      const result = await promptChoice<boolean>(placeholder, choices, current, position);
      return applyToDraft(draft, result, (headerUrlencode) => ({ headerUrlencode }));
    },
  };
}

/** Returns the validation message for a token endpoint URL, or undefined if the URL is acceptable. */
function endpointProblemText(address: string, l10n: Localizer): string | undefined {
  switch (endpointProblem(address)) {
    case 'invalidUrl':
      return l10n.t('The URL must start with https://.');
    case 'unencrypted':
      return l10n.t('The URL must start with https://. Otherwise, the client secret can be intercepted.');
    case undefined:
      return undefined;
  }
}
