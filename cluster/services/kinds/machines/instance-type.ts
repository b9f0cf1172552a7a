import { oneOf } from '../../values/value-rule.ts';

const sizes = ['nano', 'micro', 'small', 'medium', 'large', 'xlarge', '2xlarge', '4xlarge', '8xlarge'];

/** The size of a VM, as one of KubeVirt's built-in instance types. */
export const instanceType = oneOf(
  () => 'u1.medium',
  () => sizes.map((size) => `u1.${size}`),
);
