/** The wizard steps for Amazon MSK with IAM: the source of the credentials, and the region. */

import type { Localizer } from '../../base/localizer.ts';
import { readAwsProfiles } from '../../client/auth/awsProfiles.ts';
import { parseMskRegion } from '../../client/auth/mskLogin.ts';
import type { ClusterDraft } from '../../services/savedClusters/clusterDraft.ts';
import { type SavedCluster, usesSasl } from '../../services/savedClusters/savedCluster.ts';
import { promptChoice, promptText, type StepChoice } from '../common/wizard.ts';
import { applyToDraft, type ClusterStep, secretStep } from './clusterStep.ts';

export function awsSteps(l10n: Localizer): readonly ClusterStep[] {
  const hasKeys = (draft: ClusterDraft): boolean => isNeeded(draft) && draft.saved.hasAwsKeys === true;
  const tokenOptions = {
    prompt: l10n.t('Session token for temporary keys. Otherwise, leave it empty.'),
    none: l10n.t('No session token'),
  };
  return [
    sourceStep(l10n),
    secretStep('accessKeyId', { prompt: l10n.t('Access key ID') }, hasKeys, l10n),
    secretStep('secretAccessKey', { prompt: l10n.t('Secret access key') }, hasKeys, l10n),
    secretStep('sessionToken', tokenOptions, hasKeys, l10n),
    regionStep(l10n),
  ];
}

function isNeeded({ saved }: ClusterDraft): boolean {
  return usesSasl(saved) && saved.mechanism === 'AWS_MSK_IAM';
}

interface CredentialSource {
  readonly awsProfile: SavedCluster['awsProfile'] | undefined;
  readonly hasAwsKeys: boolean;
}

function sourceStep(l10n: Localizer): ClusterStep {
  return {
    isNeeded,
    run: async (draft, position) => {
      // An unreadable profile file is reported later, when the profile is used.
      const profiles = [...(await readAwsProfiles().catch(() => new Map())).keys()];
      const choices: readonly StepChoice<CredentialSource>[] = [
        {
          label: l10n.t('Environment'),
          detail: l10n.t('AWS_ACCESS_KEY_ID or AWS_PROFILE, otherwise the default profile'),
          value: { awsProfile: undefined, hasAwsKeys: false },
        },
        {
          label: l10n.t('Access keys'),
          detail: l10n.t('You enter them in the next steps. They are saved in VS Code secret storage.'),
          value: { awsProfile: undefined, hasAwsKeys: true },
        },
        ...profiles.map((name) => ({
          label: name,
          description: l10n.t('Profile'),
          value: { awsProfile: name, hasAwsKeys: false },
        })),
      ];
      const { awsProfile, hasAwsKeys = false } = draft.saved;
      const current = choices.find(
        ({ value }) => value.awsProfile === awsProfile && value.hasAwsKeys === hasAwsKeys,
      );
      const placeholder = l10n.t('AWS credentials');
      const result = await promptChoice(placeholder, choices, current?.value, position);
      return applyToDraft(draft, result, (source) => ({ ...source }));
    },
  };
}

function regionStep(l10n: Localizer): ClusterStep {
  return {
    isNeeded: (draft) =>
      isNeeded(draft) && draft.saved.bootstrapServers.every((server) => parseMskRegion(server) === undefined),
    run: async (draft, position) => {
      const validate = (text: string) =>
        /^[a-z]+(-[a-z]+)+-\d+$/.test(text) ? undefined : l10n.t('Enter a region, for example eu-west-1.');
      const options = {
        prompt: l10n.t('AWS region of the cluster'),
        value: draft.saved.awsRegion ?? '',
        validate,
      };
      return applyToDraft(draft, await promptText(options, position), (awsRegion) => ({ awsRegion }));
    },
  };
}
