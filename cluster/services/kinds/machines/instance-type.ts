import { oneOf } from '../../values/value-rule.ts';

const sizes = ['nano', 'micro', 'small', 'medium', 'large', 'xlarge', '2xlarge', '4xlarge', '8xlarge'];

/** How much of a machine a virtual one gets, by the types that KubeVirt brings. */
export const instanceType = oneOf(
  () => 'u1.medium',
  () => sizes.map((size) => `u1.${size}`),
);
