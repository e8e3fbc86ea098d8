/** Formats each finding of a connection test as a message with a suggested fix. */

import type { Localizer } from '../../base/localizer.ts';
import type { ProtocolFinding } from '../../client/probeConnection.ts';
import type { CertificateResult, ConnectionTestResult } from './testCluster.ts';

export function formatFinding(finding: ConnectionTestResult, l10n: Localizer): string {
  switch (finding.kind) {
    case 'connected':
      return l10n.t('Connected. Brokers: {0}. Cluster ID: {1}.', finding.brokers, finding.clusterId);
    case 'noSuchHost':
      return l10n.t('{0}: Host not found. Check the spelling, DNS, and VPN.', finding.server);
    case 'dnsTimeout':
      return l10n.t('{0}: The DNS server did not respond. Check your network and VPN.', finding.server);
    case 'refused':
      return l10n.t(
        '{0}: Connection refused. Check the port and whether the broker is running.',
        finding.server,
      );
    case 'timedOut':
      return l10n.t(
        '{0}: Connection timed out. A firewall may block it, or the address may belong to another network.',
        finding.server,
      );
    case 'interrupted':
      return l10n.t(
        '{0} closed the connection, but these settings worked before. Check the broker and your network.',
        finding.server,
      );
    case 'unreachable':
      return l10n.t('Cannot reach {0}: {1}', finding.server, finding.reason);
    case 'advertised':
      return l10n.t(
        'Broker {0} advertises the address {1}, which your machine cannot reach. Set advertised.listeners on the broker to a reachable address. ({2})',
        finding.broker,
        finding.address,
        formatFinding(finding.cause, l10n),
      );
    case 'brokerDown':
      return l10n.t(
        'The cluster lists broker {0}, but it is unavailable. It may have just stopped. ({1})',
        finding.broker,
        formatFinding(finding.cause, l10n),
      );
    case 'kafka':
      return l10n.t('The brokers returned {0}: {1}', finding.name, finding.message);
    case 'registry':
      return l10n.t('Subjects in the schema registry: {0}.', finding.subjects);
    case 'registryFailed':
      return finding.reason;
    case 'notTested':
      return l10n.t('Connection test failed: {0}', finding.reason);
    default:
      return formatProtocolFinding(finding, l10n);
  }
}

function formatProtocolFinding(finding: ProtocolFinding | CertificateResult, l10n: Localizer): string {
  switch (finding.kind) {
    case 'tlsRequired':
      return l10n.t('{0} requires TLS. Select SSL or SASL_SSL as the security protocol.', finding.server);
    case 'plaintextRequired':
      return l10n.t(
        '{0} does not use TLS. Select PLAINTEXT or SASL_PLAINTEXT, or use the TLS port.',
        finding.server,
      );
    case 'notKafka':
      return l10n.t('{0} is not a Kafka broker. It responded with "{1}".', finding.server, finding.received);
    case 'connectionClosed':
      return l10n.t(
        '{0} closed the connection after the first request. It may require TLS or authentication.',
        finding.server,
      );
    case 'loginRequired':
      return l10n.t(
        '{0} requires authentication. Select SASL_PLAINTEXT or SASL_SSL as the security protocol. Supported mechanisms: {1}',
        finding.server,
        finding.offered.join(', '),
      );
    case 'noSuchMechanism':
      return finding.offered.length === 0
        ? l10n.t(
            '{0} does not use SASL authentication. Select a security protocol without SASL.',
            finding.server,
          )
        : l10n.t(
            '{0} does not support {1}. Supported mechanisms: {2}',
            finding.server,
            finding.mechanism,
            finding.offered.join(', '),
          );
    case 'passwordRejected':
      return l10n.t(
        'Authentication failed: {0} Check the user name and password.',
        // The broker's message starts with the same words.
        withPeriod(finding.reason.replace(/^Authentication failed(?::| during authentication due to) /, '')),
      );
    case 'loginFailed':
      return l10n.t('The login failed: {0}', finding.reason);
    default:
      return formatCertificateFinding(finding, l10n);
  }
}

function formatCertificateFinding(finding: CertificateResult, l10n: Localizer): string {
  switch (finding.kind) {
    case 'unknownAuthority':
      return l10n.t(
        '{0}: The certificate is not signed by a trusted CA. Select the CA file of the cluster. ({1})',
        finding.server,
        finding.reason,
      );
    case 'expired':
      return l10n.t(
        '{0}: The certificate has expired or is not valid yet. ({1})',
        finding.server,
        finding.reason,
      );
    case 'hostnameMismatch':
      return l10n.t(
        '{0}: The certificate was issued for another name. Connect with that name, or edit the cluster and enter the name in the certificate. ({1})',
        finding.server,
        finding.reason,
      );
    case 'clientCertificateRequired':
      return l10n.t(
        '{0} requires a client certificate. Select a certificate and its private key.',
        finding.server,
      );
    case 'unreadableFile':
      return l10n.t(
        'Cannot read {0}: {1}. Edit the cluster and select another file.',
        finding.file,
        finding.reason,
      );
    case 'badCertificate':
      return l10n.t(
        'Cannot use the certificate or key file: {0}. The key must match the certificate, and an encrypted key requires its passphrase.',
        finding.reason,
      );
    case 'tlsFailed':
      return l10n.t('{0}: TLS handshake failed: {1}', finding.server, finding.reason);
  }
}

/** Broker messages often lack the final period. */
function withPeriod(sentence: string): string {
  return /[.!?]$/.test(sentence) ? sentence : `${sentence}.`;
}
