# Minor and patch updates come as one pull request per ecosystem. The cooldown leaves time to withdraw a bad release.
# bootstrap/docs/development/releasing.md lists the versions that are updated by hand.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
    groups:
      maven: {update-types: [minor, patch]}
    # These need Maven 3.9, and .ci/tools pins Maven 3.8.
    ignore:
      - {dependency-name: "org.apache.maven.plugins:maven-surefire-plugin", versions: ["[3.7,)"]}
      - {dependency-name: "org.apache.maven.plugins:maven-failsafe-plugin", versions: ["[3.7,)"]}
      - {dependency-name: "org.codehaus.mojo:exec-maven-plugin", versions: ["[3.8,)"]}
      - {dependency-name: "io.github.git-commit-id:git-commit-id-maven-plugin", versions: ["[10,)"]}

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    groups:
      actions: {update-types: [minor, patch]}

  - package-ecosystem: pip
    directory: /bootstrap/site
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    groups:
      site-generator: {update-types: [minor, patch]}

  - package-ecosystem: npm
    directory: /bootstrap/site
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    groups:
      site-scripts: {update-types: [minor, patch]}
