/** The Create ACL wizard. It prompts for the principal, the resource, the permission and the operations. */
import * as vscode from 'vscode';
import type { AclTarget } from '../../client/adminService.ts';
import { appendClusterName } from '../../client/clusterName.ts';
import type { ClusterProfile } from '../../client/model.ts';
import { pickMany } from '../common/quickInputs.ts';
import {
  mapStepResult,
  promptChoice,
  promptStep,
  promptText,
  runWizard,
  type WizardStep,
} from '../common/wizard.ts';

export interface NewAcl extends AclTarget {
  readonly operations: readonly string[];
}

type ResourceType = AclTarget['type'];

/** The operations that Kafka supports for each resource type. */
const operationsByType: Partial<Readonly<Record<ResourceType, readonly string[]>>> = {
  topic: ['Read', 'Write', 'Create', 'Describe', 'Delete', 'Alter', 'DescribeConfigs', 'AlterConfigs'],
  group: ['Read', 'Describe', 'Delete', 'DescribeConfigs', 'AlterConfigs'],
  'transactional-id': ['Write', 'Describe', 'TwoPhaseCommit'],
  cluster: [
    'Create',
    'Describe',
    'Alter',
    'DescribeConfigs',
    'AlterConfigs',
    'IdempotentWrite',
    'ClusterAction',
  ],
};

/** Kafka's fixed name for the cluster resource. */
const clusterResourceName = 'kafka-cluster';

/** @param user The initial value of the user name. */
export async function promptForAcl(user: string, profile: ClusterProfile): Promise<NewAcl | undefined> {
  const initialAcl: NewAcl = {
    principal: user,
    isDenied: false,
    host: '*',
    type: 'topic',
    name: '',
    isPrefix: false,
    operations: [],
  };
  return await runWizard(
    appendClusterName(vscode.l10n.t('Create ACL'), profile, vscode.l10n),
    [userStep, ...resourceSteps, permissionStep, operationStep],
    initialAcl,
  );
}

const userStep: WizardStep<NewAcl> = {
  run: async ({ principal }, position) => {
    const requiredMessage = vscode.l10n.t('Enter a user name.');
    const options = {
      prompt: vscode.l10n.t('User name, or * for all users'),
      value: principal.replace(/^User:/, ''),
      validate: (text: string) => (text === '' ? requiredMessage : undefined),
    };
    return mapStepResult(await promptText(options, position), (name) => ({
      principal: name.startsWith('User:') ? name : `User:${name}`,
    }));
  },
};

const resourceSteps: readonly WizardStep<NewAcl>[] = [
  {
    run: async ({ type }, position) => {
      const choices: readonly { readonly label: string; readonly value: ResourceType }[] = [
        { label: vscode.l10n.t('Topic'), value: 'topic' },
        { label: vscode.l10n.t('Consumer group'), value: 'group' },
        { label: vscode.l10n.t('Transactional ID'), value: 'transactional-id' },
        { label: vscode.l10n.t('Cluster'), value: 'cluster' },
      ];
      const result = await promptChoice(vscode.l10n.t('Resource'), choices, type, position);
      return mapStepResult(result, (value) =>
        value === 'cluster' ? { type: value, name: clusterResourceName, isPrefix: false } : { type: value },
      );
    },
  },
  {
    isNeeded: ({ type }) => type !== 'cluster',
    run: async ({ name, isPrefix }, position) => {
      const requiredMessage = vscode.l10n.t('Enter a name.');
      const options = {
        prompt: vscode.l10n.t(
          'Name. shop.* stands for all names that start with "shop.", and * for all names.',
        ),
        value: name === clusterResourceName ? '' : `${name}${isPrefix ? '*' : ''}`,
        validate: (text: string) => (text === '' ? requiredMessage : undefined),
      };
      return mapStepResult(await promptText(options, position), (text) =>
        text !== '*' && text.endsWith('*')
          ? { name: text.slice(0, -1), isPrefix: true }
          : { name: text, isPrefix: false },
      );
    },
  },
];

const permissionStep: WizardStep<NewAcl> = {
  run: async ({ isDenied }, position) => {
    const choices = [
      { label: vscode.l10n.t('Allow'), value: false },
      {
        label: vscode.l10n.t('Deny'),
        detail: vscode.l10n.t('Takes precedence over Allow ACLs'),
        value: true,
      },
    ];
    const result = await promptChoice(vscode.l10n.t('Permission'), choices, isDenied, position);
    return mapStepResult(result, (value) => ({ isDenied: value }));
  },
};

const operationStep: WizardStep<NewAcl> = {
  run: async ({ type, operations }, position) => {
    const names = ['All', ...(operationsByType[type] ?? [])];
    const items = names.map((label) => ({ label, value: label, isSelected: operations.includes(label) }));
    const result = await promptStep(position, (header) =>
      pickMany(items, { ...header, placeholder: vscode.l10n.t('Operations'), isRequired: true }),
    );
    return mapStepResult(result, (selected) => ({
      operations: selected.includes('All') ? ['All'] : selected,
    }));
  },
};
