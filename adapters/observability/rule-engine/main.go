// Evaluates alerts and queries on recorded scrapes with Prometheus' query engine. Storage and the "for" clause are
// implemented here, because Prometheus' rule manager depends on the service discovery libraries of every cloud.
//
// Standard input is a sequence of scrapes, each after a line of its own:
//
//	@scrape <Unix seconds> <1 if it succeeded, else 0> [label=value ...]
//
// Standard output is one line for each alert that starts firing or is resolved, tab-separated:
// Unix seconds, "firing" or "resolved", labels, annotations; and one for each expression: "value", how many series it
// gave, the expression.
package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"math"
	"os"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/histogram"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/model/rulefmt"
	"github.com/prometheus/prometheus/model/textparse"
	"github.com/prometheus/prometheus/model/value"
	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/prometheus/prometheus/storage"
	"github.com/prometheus/prometheus/template"
	"github.com/prometheus/prometheus/tsdb/chunkenc"
	"github.com/prometheus/prometheus/tsdb/chunks"
	"github.com/prometheus/prometheus/util/annotations"
	"gopkg.in/yaml.v3"
)

type sample struct {
	t int64
	f float64
}

func (s sample) T() int64                    { return s.t }
func (sample) ST() int64                     { return 0 }
func (s sample) F() float64                  { return s.f }
func (sample) H() *histogram.Histogram       { return nil }
func (sample) FH() *histogram.FloatHistogram { return nil }
func (sample) Type() chunkenc.ValueType      { return chunkenc.ValFloat }
func (s sample) Copy() chunks.Sample         { return s }

type series struct {
	labels  labels.Labels
	samples []chunks.Sample
}

// memory stores all scraped samples.
type memory struct {
	series map[string]*series
	named  map[string][]*series
	last   map[string]map[string]bool
	first  int64
	until  int64
}

func (m *memory) Querier(_, _ int64) (storage.Querier, error) {
	return &storage.MockQuerier{SelectMockFunction: m.find}, nil
}

func (m *memory) find(_ bool, hints *storage.SelectHints, matchers ...*labels.Matcher) storage.SeriesSet {
	var found []storage.Series
	for _, name := range m.candidates(matchers) {
		for _, one := range m.named[name] {
			if matches(one.labels, matchers) {
				found = append(found, storage.NewListSeries(one.labels, within(one.samples, hints)))
			}
		}
	}
	return &listed{series: found, at: -1}
}

// candidates returns the metric names that a selector can match: one, or all.
func (m *memory) candidates(matchers []*labels.Matcher) []string {
	var names []string
	for _, matcher := range matchers {
		if matcher.Name == labels.MetricName && matcher.Type == labels.MatchEqual {
			return []string{matcher.Value}
		}
	}
	for name := range m.named {
		names = append(names, name)
	}
	sort.Strings(names)
	return names
}

func within(all []chunks.Sample, hints *storage.SelectHints) []chunks.Sample {
	if hints == nil {
		return all
	}
	from := sort.Search(len(all), func(i int) bool { return all[i].T() >= hints.Start })
	to := sort.Search(len(all), func(i int) bool { return all[i].T() > hints.End })
	return all[from:to]
}

func matches(of labels.Labels, matchers []*labels.Matcher) bool {
	for _, matcher := range matchers {
		if !matcher.Matches(of.Get(matcher.Name)) {
			return false
		}
	}
	return true
}

func (m *memory) add(at labels.Labels, t int64, f float64) string {
	key := at.String()
	one := m.series[key]
	if one == nil {
		one = &series{labels: at}
		m.series[key] = one
		name := at.Get(labels.MetricName)
		m.named[name] = append(m.named[name], one)
	}
	one.samples = append(one.samples, sample{t, f})
	return key
}

// scraped stores one scrape; series that the target no longer exports become stale.
func (m *memory) scraped(t int64, up bool, target map[string]string, text []byte) error {
	now := map[string]bool{}
	if up {
		if err := m.store(t, target, text, now); err != nil {
			return err
		}
	}
	own := labels.FromMap(target)
	for key := range m.last[own.String()] {
		if !now[key] {
			m.series[key].samples = append(m.series[key].samples, sample{t, math.Float64frombits(value.StaleNaN)})
		}
	}
	m.last[own.String()] = now
	upValue := 0.0
	if up {
		upValue = 1
	}
	m.add(labels.NewBuilder(own).Set(labels.MetricName, "up").Labels(), t, upValue)
	if m.first == 0 {
		m.first = t
	}
	m.until = t
	return nil
}

func (m *memory) store(t int64, target map[string]string, text []byte, now map[string]bool) error {
	reader := textparse.NewPromParser(text, labels.NewSymbolTable(), false)
	for {
		entry, err := reader.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if entry != textparse.EntrySeries {
			continue
		}
		var scrapedLabels labels.Labels
		reader.Labels(&scrapedLabels)
		_, _, f := reader.Series()
		built := labels.NewBuilder(scrapedLabels)
		for name, text := range target {
			if had := scrapedLabels.Get(name); had != "" {
				built.Set("exported_"+name, had)
			}
			built.Set(name, text)
		}
		now[m.add(built.Labels(), t, f)] = true
	}
}

type listed struct {
	series []storage.Series
	at     int
}

func (l *listed) Next() bool                      { l.at++; return l.at < len(l.series) }
func (l *listed) At() storage.Series              { return l.series[l.at] }
func (*listed) Err() error                        { return nil }
func (*listed) Warnings() annotations.Annotations { return nil }

func main() {
	rules := flag.String("rules", "", "file with a PrometheusRule or with groups of rules")
	queries := flag.String("queries", "", "file with expressions, one per line")
	every := flag.Duration("every", time.Minute, "how often rules are evaluated")
	flag.Parse()
	if err := run(*rules, *queries, *every); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(rules, queries string, every time.Duration) error {
	store := &memory{series: map[string]*series{}, named: map[string][]*series{}, last: map[string]map[string]bool{}}
	if err := read(store, os.Stdin); err != nil {
		return err
	}
	exprs := parser.NewParser(parser.Options{})
	engine := promql.NewEngine(promql.EngineOpts{
		MaxSamples: 10_000_000, Timeout: time.Minute, LookbackDelta: 5 * time.Minute, Parser: exprs,
		EnableAtModifier: true, EnableNegativeOffset: true,
	})
	if rules != "" {
		groups, err := load(rules, exprs)
		if err != nil {
			return err
		}
		if err := evaluateRules(engine, store, groups, every); err != nil {
			return err
		}
	}
	if queries != "" {
		return ask(engine, store, queries)
	}
	return nil
}

func read(store *memory, from io.Reader) error {
	lines := bufio.NewScanner(from)
	lines.Buffer(nil, 16<<20)
	var header []string
	var text strings.Builder
	flush := func() error {
		if header == nil {
			return nil
		}
		seconds, err := strconv.ParseInt(header[1], 10, 64)
		if err != nil {
			return err
		}
		target := map[string]string{}
		for _, pair := range header[3:] {
			name, given, _ := strings.Cut(pair, "=")
			target[name] = given
		}
		return store.scraped(seconds*1000, header[2] == "1", target, []byte(text.String()))
	}
	for lines.Scan() {
		if strings.HasPrefix(lines.Text(), "@scrape ") {
			if err := flush(); err != nil {
				return err
			}
			header = strings.Fields(lines.Text())
			text.Reset()
			continue
		}
		text.WriteString(lines.Text() + "\n")
	}
	if err := lines.Err(); err != nil {
		return err
	}
	return flush()
}

func load(file string, exprs parser.Parser) (*rulefmt.RuleGroups, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var object struct {
		Spec map[string]any `yaml:"spec"`
	}
	if err := yaml.Unmarshal(text, &object); err != nil {
		return nil, err
	}
	if object.Spec != nil {
		if text, err = yaml.Marshal(object.Spec); err != nil {
			return nil, err
		}
	}
	groups, errs := rulefmt.Parse(text, false, model.UTF8Validation, exprs, slog.New(slog.DiscardHandler))
	return groups, errors.Join(errs...)
}

type alert struct {
	labels labels.Labels
	notes  string
	since  time.Time
	firing bool
	value  float64
}

func evaluateRules(engine *promql.Engine, store *memory, groups *rulefmt.RuleGroups, every time.Duration) error {
	active := map[string]map[string]*alert{}
	for t := store.first; t <= store.until; t += every.Milliseconds() {
		for _, group := range groups.Groups {
			for number, rule := range group.Rules {
				id := group.Name + "/" + strconv.Itoa(number)
				if active[id] == nil {
					active[id] = map[string]*alert{}
				}
				if err := evaluate(engine, store, rule, time.UnixMilli(t), active[id]); err != nil {
					return fmt.Errorf("%s: %w", rule.Alert, err)
				}
			}
		}
	}
	return nil
}

func evaluate(engine *promql.Engine, store *memory, rule rulefmt.Rule, at time.Time, active map[string]*alert) error {
	vector, err := instant(engine, store, rule.Expr, at)
	if err != nil {
		return err
	}
	seen := map[string]bool{}
	for _, found := range vector {
		of, notes, err := named(rule, found, at)
		if err != nil {
			return err
		}
		key := of.String()
		if seen[key] {
			return errors.New("duplicate label set: " + key)
		}
		seen[key] = true
		one := active[key]
		if one == nil {
			one = &alert{labels: of, since: at}
			active[key] = one
		}
		one.notes, one.value = notes, found.F
		if !one.firing && at.Sub(one.since) >= time.Duration(rule.For) {
			one.firing = true
			fmt.Printf("%d\tfiring\t%s\t%s\n", at.Unix(), of, notes)
		}
	}
	for key, one := range active {
		if !seen[key] {
			if one.firing {
				fmt.Printf("%d\tresolved\t%s\t%s\n", at.Unix(), one.labels, one.notes)
			}
			delete(active, key)
		}
	}
	return nil
}

func instant(engine *promql.Engine, store *memory, expr string, at time.Time) (promql.Vector, error) {
	query, err := engine.NewInstantQuery(context.Background(), store, nil, expr, at)
	if err != nil {
		return nil, err
	}
	defer query.Close()
	result := query.Exec(context.Background())
	if result.Err != nil {
		return nil, result.Err
	}
	switch given := result.Value.(type) {
	case promql.Vector:
		return append(promql.Vector{}, given...), nil
	case promql.Scalar:
		return promql.Vector{promql.Sample{T: given.T, F: given.V}}, nil
	default:
		return nil, fmt.Errorf("%s gives a %s", expr, result.Value.Type())
	}
}

// named returns an alert's labels and its annotations as Prometheus would send them.
func named(rule rulefmt.Rule, found promql.Sample, at time.Time) (labels.Labels, string, error) {
	data := template.AlertTemplateData(found.Metric.Map(), nil, "", found)
	expand := func(text string) (string, error) {
		begin := "{{$labels := .Labels}}{{$value := .Value}}"
		return template.NewTemplateExpander(
			context.Background(), begin+text, rule.Alert, data, model.TimeFromUnix(at.Unix()), nil, nil,
			nil).Expand()
	}
	built := labels.NewBuilder(found.Metric).Del(labels.MetricName)
	for name, text := range rule.Labels {
		expanded, err := expand(text)
		if err != nil {
			return labels.EmptyLabels(), "", err
		}
		built.Set(name, expanded)
	}
	built.Set("alertname", rule.Alert)
	var notes []string
	for name, text := range rule.Annotations {
		expanded, err := expand(text)
		if err != nil {
			return labels.EmptyLabels(), "", err
		}
		notes = append(notes, name+"="+strconv.Quote(expanded))
	}
	sort.Strings(notes)
	return built.Labels(), strings.Join(notes, ","), nil
}

func ask(engine *promql.Engine, store *memory, file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	for _, expr := range strings.Split(strings.TrimSpace(string(text)), "\n") {
		vector, err := instant(engine, store, expr, time.UnixMilli(store.until))
		if err != nil {
			return fmt.Errorf("%s: %w", expr, err)
		}
		fmt.Printf("value\t%d\t%s\n", len(vector), expr)
	}
	return nil
}
