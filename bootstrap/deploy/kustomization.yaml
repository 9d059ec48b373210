# A kustomize base. Install the CRDs first: acko crds | kubectl apply --server-side -f -
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - acko.yaml
configurations:
  - job-image.yaml
