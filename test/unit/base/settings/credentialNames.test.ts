/** Tests the names of credentials, and each place that hides their values. */
import assert from 'node:assert/strict';
import { hideSecret as hideSetting } from '../../../../src/analysis/workspace/settings/settingsFile.ts';
import { readRootCause } from '../../../../src/cluster/diagnosis/connect/readRootCause.ts';
import { findEnvironmentCredentials } from '../../../../src/formats/kafkaFile/variables/secrets.ts';
import { hideSecret as hideInCompose } from '../../../../src/services/project/compose/variables.ts';

const value = 'blue-heron';
const isHiddenInReport = (name: string): boolean =>
  findEnvironmentCredentials(`{{env.${name}}}`, { [name]: value }).size === 1;
const isHiddenInCompose = (name: string): boolean => hideInCompose(name, value) !== value;
const isHiddenInSettings = (name: string): boolean => hideSetting(name, value) === undefined;
const isHiddenInTrace = (name: string): boolean =>
  !readRootCause(`Failure: ${name}=${value}`)?.includes(value);
const places = [isHiddenInReport, isHiddenInCompose, isHiddenInSettings, isHiddenInTrace];
const split = (names: string): string[] => names.split(' ');

describe('the names of credentials', () => {
  it('are hidden everywhere if they end with a word of the list', () => {
    const names = split(
      'APIKEY MYSQL_PWD PASS SMTP_PASS AUTHORIZATION ID_JWT PGPASSWORD db_passwd GPG_PASSPHRASE AUTHTOKEN clientSecret AccountKey SASL_JAAS_CONFIG BASIC_AUTH_USER_INFO SAS_SIG',
    );
    for (const isHidden of places) assert.deepEqual(names.filter(isHidden), names, isHidden.name);
  });

  it('are hidden in variables wherever the word is', () => {
    const names = split(
      'TOKEN_STAGING PWD_2 PASS_ADMIN API_KEY_EU JWT_USER SECRETS_DIR PASSWORDFILE STRIPE_KEY KEY signingKey dbPass TLS_PEM',
    );
    for (const isHidden of [isHiddenInReport, isHiddenInCompose])
      assert.deepEqual(names.filter(isHidden), names, isHidden.name);
  });

  it('do not include similar words, or the names of Kafka', () => {
    const names = split(
      'KAFKA_AUTHORIZER_CLASS_NAME KAFKA_SSL_CLIENT_AUTH KEY_SERIALIZER BYPASS PASSENGER_ID MONKEY SIGNAL AUTHOR',
    );
    for (const isHidden of places) assert.deepEqual(names.filter(isHidden), [], isHidden.name);
  });

  it('include a name with TOPIC, except in Compose', () => {
    assert.deepEqual([isHiddenInReport('TOPIC_API_KEY'), isHiddenInCompose('TOKEN_TOPIC')], [true, false]);
  });

  it("do not include a channel's name in a setting, or a message key in a stack trace", () => {
    assert.equal(isHiddenInSettings('mp.messaging.incoming.token-events.connector'), false);
    assert.equal(isHiddenInTrace('record.key'), false);
  });
});
