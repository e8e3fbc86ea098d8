/** Checks Signature Version 4 against the examples in the AWS documentation. */
import assert from 'node:assert/strict';
import { signAwsRequest } from '../../../../src/client/auth/awsSignature.ts';

describe('signAwsRequest', () => {
  it('matches the presigned URL example in the S3 documentation', () => {
    const request = `GET
/test.txt
X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=AKIAIOSFODNN7EXAMPLE%2F20130524%2Fus-east-1%2Fs3%2Faws4_request&X-Amz-Date=20130524T000000Z&X-Amz-Expires=86400&X-Amz-SignedHeaders=host
host:examplebucket.s3.amazonaws.com

host
UNSIGNED-PAYLOAD`;
    const scope = ['20130524', 'us-east-1', 's3', 'aws4_request'];
    assert.equal(
      signAwsRequest('wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY', scope, '20130524T000000Z', request),
      'aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404',
    );
  });

  it('matches the IAM example in the AWS General Reference', () => {
    const request = `GET
/
Action=ListUsers&Version=2010-05-08
content-type:application/x-www-form-urlencoded; charset=utf-8
host:iam.amazonaws.com
x-amz-date:20150830T123600Z

content-type;host;x-amz-date
e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855`;
    const scope = ['20150830', 'us-east-1', 'iam', 'aws4_request'];
    assert.equal(
      signAwsRequest('wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY', scope, '20150830T123600Z', request),
      '5d672d79c15b13162d9279b0855cfba6789a8edb4c82c400e06b5924a6f2b5d7',
    );
  });
});
