/** Builds the Security rows of the embedded cluster: its protocol, users and CA certificate. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { hasUsers, type SecuritySettings } from '../../services/clusters/embedded/embeddedSecurity.ts';
import { joinLabels } from './labels.ts';
import type { TreeNode } from './tree.ts';

/** Returns no rows for PLAINTEXT. */
export function securityNodes(settings: SecuritySettings, l10n: FormattingLocalizer): readonly TreeNode[] {
  if (settings.protocol === 'PLAINTEXT') return [];
  const label = l10n.t('Security');
  const users = hasUsers(settings) ? settings.users : [];
  return [
    {
      id: 'security',
      target: {},
      view: {
        label,
        description: settings.protocol,
        tooltip: l10n.t(
          'How clients connect to this cluster. Select a user to copy the settings for your application.',
        ),
        icon: 'lock',
        context: 'security',
        collapsible: 'collapsed',
        accessibilityLabel: joinLabels([label, settings.protocol]),
      },
      children: [
        ...users.map((user) => userNode(user, settings, l10n)),
        ...(settings.protocol.endsWith('SSL') ? [certificateNode(l10n)] : []),
      ],
    },
  ];
}

function userNode(user: string, { protocol }: SecuritySettings, l10n: FormattingLocalizer): TreeNode {
  return {
    id: `security user ${user}`,
    target: { user },
    view: {
      label: user,
      tooltip: l10n.t('Select to show the client configuration of {0}.', user),
      icon: 'person',
      context: protocol === 'SSL' ? 'security.certified' : 'security.user',
      collapsible: 'none',
      accessibilityLabel: joinLabels([l10n.t('user'), user]),
      command: 'eddy.cluster.showClientSetup',
      argument: user,
    },
    children: [],
  };
}

function certificateNode(l10n: FormattingLocalizer): TreeNode {
  const label = l10n.t('CA certificate');
  return {
    id: 'security certificate',
    target: {},
    view: {
      label,
      tooltip: l10n.t('Select to open the PEM file that clients need to trust the brokers.'),
      icon: 'verified',
      context: 'security.certificate',
      collapsible: 'none',
      accessibilityLabel: label,
      command: 'eddy.cluster.openCertificate',
    },
    children: [],
  };
}
