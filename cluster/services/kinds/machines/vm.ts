import { externalPorts, withAddressPool } from '../../optional-access.ts';
import { defineService } from '../../service-kind.ts';
import { portList } from '../../values/address-rule.ts';
import { entriesOf } from '../../values/list-rule.ts';
import { matching } from '../../values/value-rule.ts';
import { instanceType } from './instance-type.ts';

const openPorts = entriesOf('externalPorts');

export const vm = defineService({
  id: 'vm',
  purpose: 'Virtual machine that boots from an existing `disk`',
  needs: ['kubevirt-cdi', 'storage'],
  values: {
    disk: matching(/^[a-z]([a-z0-9-]{0,18}[a-z0-9])?$/, 'the name of a disk of this tenant'),
    key: matching(
      /^(ssh-(ed25519|rsa)|ecdsa-sha2-nistp\d+) [A-Za-z0-9+/=]+( [\w@. -]+)?$/,
      'an SSH public key, such as the contents of ~/.ssh/id_ed25519.pub',
    ),
    type: instanceType,
    externalPorts: withAddressPool(portList),
  },
  objects: ({ name, namespace, values, facts }) => [
    {
      apiVersion: 'kubevirt.io/v1',
      kind: 'VirtualMachine',
      metadata: { name, namespace },
      spec: {
        runStrategy: 'Always',
        instancetype: { kind: 'VirtualMachineClusterInstancetype', name: values.type },
        template: {
          spec: {
            // With one node it cannot migrate and would block every drain.
            ...(Math.min(facts.nodes, facts.storageNodes) > 1 ? {} : { evictionStrategy: 'None' }),
            domain: {
              devices: {
                disks: ['disk', 'cloud-init'].map((disk) => ({ name: disk, disk: { bus: 'virtio' } })),
                // Its internal address stays the same when it migrates.
                interfaces: [{ name: 'default', masquerade: {} }],
              },
            },
            networks: [{ name: 'default', pod: {} }],
            volumes: [
              { name: 'disk', dataVolume: { name: `disk-${values.disk}` } },
              {
                name: 'cloud-init',
                cloudInitNoCloud: {
                  userData: `#cloud-config\nssh_authorized_keys: [${JSON.stringify(values.key)}]\n`,
                },
              },
            ],
          },
        },
      },
    },
    // KubeVirt sets this label. One of our own would reach a running VM only after a restart.
    ...externalPorts({ name, namespace, pods: { 'vmi.kubevirt.io/id': name } }, `if ${openPorts}`, openPorts),
  ],
  ready: [{ apiVersion: 'kubevirt.io/v1', kind: 'VirtualMachine', condition: 'Ready' }],
  access: ({ name, namespace }) => `with SSH: virtctl ssh -n ${namespace} USER@vm/${name}`,
});
