# Backup Jobs run the operator's image, so the "images" of an overlay must replace this copy of its name too.
images:
  - kind: Deployment
    path: spec/template/metadata/annotations/acko.io\/job-image
