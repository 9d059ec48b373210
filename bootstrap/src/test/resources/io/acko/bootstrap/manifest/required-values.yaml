# The only value that the chart requires.
image:
  repository: acko
