while IFS= read -r command; do
  ask "$command"
done <plan/indexes >facts/created
