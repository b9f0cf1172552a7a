import { inBlock, unquoted } from '../../chart/template-text.ts';
import { defineService } from '../../service-kind.ts';
import { amount } from '../../values/amount.ts';
import { fixed, growOnly } from '../../values/change-rule.ts';
import { matching } from '../../values/value-rule.ts';

const blank = 'blank';

const running = (apiVersion: string, kind: string) =>
  `(lookup "${apiVersion}" "${kind}" $.Release.Namespace $.Release.Name)`;

/** CDI rejects any change to a DataVolume, so it keeps the size with which it was created. */
const createdSize = `(dig "spec" "storage" "resources" "requests" "storage" $.Values.size ${running('cdi.kubevirt.io/v1beta1', 'DataVolume')})`;
const firstSize = `{{ ${createdSize} }}`;
const hasGrown = `and ${running('v1', 'PersistentVolumeClaim')} (ne ${createdSize} $.Values.size)`;

export const disk = defineService({
  id: 'disk',
  purpose: 'Virtual machine disk, blank or imported from an image',
  needs: ['kubevirt-cdi', 'storage'],
  values: {
    size: growOnly(amount('20Gi', '1Gi')),
    image: fixed(
      matching(/^(blank|https?:\/\/[\w.~:/?#@!$&()*+,;=%[\]-]+)$/, `an image URL, or ${blank}`, blank),
      'the image is imported only once',
    ),
  },
  objects: ({ name, namespace, values }) => [
    {
      apiVersion: 'cdi.kubevirt.io/v1beta1',
      kind: 'DataVolume',
      metadata: { name, namespace },
      spec: {
        source: unquoted(
          `{{ if eq .Values.image "${blank}" }}{ blank: {} }{{ else }}{ http: { url: '${values.image}' } }{{ end }}`,
        ),
        storage: { storageClassName: 'replicated', resources: { requests: { storage: firstSize } } },
      },
    },
    // CDI creates the claim and owns its other fields. Only the size is set here, and only once it has changed.
    inBlock(`if ${hasGrown}`, {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name, namespace },
      spec: { resources: { requests: { storage: values.size } } },
    }),
  ],
  ready: [{ apiVersion: 'cdi.kubevirt.io/v1beta1', kind: 'DataVolume', field: 'status.phase', is: 'Succeeded' }],
  access: () => 'from a virtual machine: `service new vm … --set disk=NAME`',
});
