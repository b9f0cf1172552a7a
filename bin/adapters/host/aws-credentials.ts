import { defaultProvider } from '@aws-sdk/credential-provider-node';
import type { FindAwsCredentials } from '../../../core/ports.ts';

const metadataSwitch = 'AWS_EC2_METADATA_DISABLED';

/**
 * Looks in the AWS SDK's standard sources. The EC2 instance metadata service is asked only when its variable is
 * `false`: outside EC2 any host of the local network could answer at that address.
 */
export const findAwsCredentials: FindAwsCredentials = async () => {
  const isSet = process.env[metadataSwitch] !== undefined;
  if (!isSet) process.env[metadataSwitch] = 'true';
  try {
    return await defaultProvider()();
  } finally {
    if (!isSet) Reflect.deleteProperty(process.env, metadataSwitch);
  }
};
