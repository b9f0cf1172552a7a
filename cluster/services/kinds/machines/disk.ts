import { unquoted } from '../../chart/template-text.ts';
import { defineService } from '../../service-kind.ts';
import { amount } from '../../values/amount.ts';
import { fixed } from '../../values/change-rule.ts';
import { matching } from '../../values/value-rule.ts';

const blank = 'blank';

export const disk = defineService({
  id: 'disk',
  purpose: 'Virtual machine disk, blank or imported from an image',
  needs: ['kubevirt-cdi', 'storage'],
  values: {
    size: fixed(amount('20Gi', '1Gi'), 'CDI rejects changes to a DataVolume. Resize its PersistentVolumeClaim instead'),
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
        storage: { storageClassName: 'replicated', resources: { requests: { storage: values.size } } },
      },
    },
  ],
  ready: [{ apiVersion: 'cdi.kubevirt.io/v1beta1', kind: 'DataVolume', field: 'status.phase', is: 'Succeeded' }],
  access: () => 'from a virtual machine: `service new vm … --set disk=NAME`',
});
