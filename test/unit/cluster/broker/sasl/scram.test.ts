/** Tests SCRAM with the RFC 7677 example and invalid messages, and tests PLAIN. */
import assert from 'node:assert/strict';
import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import { SaslFailure } from '../../../../../src/cluster/broker/sasl/mechanism.ts';
import { plainMechanism } from '../../../../../src/cluster/broker/sasl/plain.ts';
import { scramMechanism } from '../../../../../src/cluster/broker/sasl/scram.ts';

const hash = {
  hash: (data: Buffer) => createHash('sha256').update(data).digest(),
  hmac: (key: Buffer, data: Buffer) => createHmac('sha256', key).update(data).digest(),
};
const salt = Buffer.from('W22ZaJ0SNY7soEsUEjb6gQ==', 'base64');
const salted = pbkdf2Sync('pencil', salt, 4_096, 32, 'sha256');
const credential = {
  salt,
  storedKey: hash.hash(hash.hmac(salted, Buffer.from('Client Key'))),
  serverKey: hash.hmac(salted, Buffer.from('Server Key')),
  iterations: 4_096,
};
const scram = scramMechanism({
  name: 'SCRAM-SHA-256',
  hash,
  credential: (user) => (user === 'user' ? credential : undefined),
  nonce: () => '%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0',
});
const clientFirst = 'n,,n=user,r=rOprNGfwEbeRWgbNEkqO';
const clientFinal =
  'c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=';

describe('SCRAM-SHA-256', () => {
  it('matches the example in RFC 7677', () => {
    const exchange = scram.start();
    const challenge = exchange.evaluate(Buffer.from(clientFirst), 0);
    assert.equal(
      challenge.challenge.toString(),
      'r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096',
    );
    assert.equal(challenge.principal, undefined);
    const end = exchange.evaluate(Buffer.from(clientFinal), 0);
    assert.equal(end.challenge.toString(), 'v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=');
    assert.equal(end.principal, 'user');
  });

  for (const [what, messages] of Object.entries({
    'an unknown user': [clientFirst.replace('n=user', 'n=nobody')],
    'another authorization id': [clientFirst.replace('n,,', 'n,a=other,')],
    'channel binding': [clientFirst.replace('n,,', 'p=tls-unique,,')],
    'no message at all': [''],
    'another nonce': [clientFirst, clientFinal.replace('rOprNGfwEbeRWgbNEkqO%', 'rOprNGfwEbeRWgbNEkqO&')],
    'a wrong proof': [clientFirst, clientFinal.replace('p=dHz', 'p=dHy')],
    'a short proof': [clientFirst, clientFinal.replace(/p=.*/, 'p=dHzb')],
    'no proof': [clientFirst, clientFinal.replace(/,p=.*/, '')],
  })) {
    it(`rejects ${what} with a generic error`, () => {
      const exchange = scram.start();
      const run = () => messages.map((message) => exchange.evaluate(Buffer.from(message), 0));
      assert.throws(
        run,
        (error) => error instanceof SaslFailure && /invalid credentials/.test(error.message),
      );
    });
  }
});

describe('PLAIN', () => {
  const plain = plainMechanism((user, password) => user === 'me' && password === 'secret');
  const evaluate = (text: string) => plain.start().evaluate(Buffer.from(text), 0);

  it('accepts a valid user and password', () => {
    assert.equal(evaluate('\0me\0secret').principal, 'me');
    assert.equal(evaluate('me\0me\0secret').principal, 'me');
  });

  it('rejects wrong credentials and malformed messages', () => {
    for (const message of [
      '\0me\0wrong',
      '\0you\0secret',
      '',
      '\0me',
      '\0\0',
      '\0me\0secret\0',
      'you\0me\0secret',
    ]) {
      assert.throws(() => evaluate(message), SaslFailure, JSON.stringify(message));
    }
  });
});
