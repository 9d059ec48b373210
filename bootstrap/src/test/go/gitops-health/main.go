// Command gitops-health judges a Kubernetes resource as Flux and Argo CD do, for GitOpsHealthTest.
//
// It reads {"resource": OBJECT, "script": LUA} from standard input. It prints the result of
// kstatus, the result of the health check script, and the script's message, one on each line.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"

	lua "github.com/yuin/gopher-lua"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
)

func main() {
	var input struct {
		Resource unstructured.Unstructured
		Script   string
	}
	if err := json.NewDecoder(os.Stdin).Decode(&input); err != nil {
		log.Fatal(err)
	}
	flux, err := status.Compute(&input.Resource)
	if err != nil {
		log.Fatal(err)
	}
	argo, err := runScript(input.Script, input.Resource.Object)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%s\n%s\n%s\n", flux.Status, argo.RawGetString("status"), argo.RawGetString("message"))
}

// runScript uses the interpreter of Argo CD. Like Argo CD, it offers no string or math library.
func runScript(script string, resource map[string]any) (*lua.LTable, error) {
	state := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer state.Close()
	lua.OpenBase(state)
	lua.OpenTable(state)
	state.SetTop(0)
	state.SetGlobal("obj", toLua(state, resource))
	if err := state.DoString(script); err != nil {
		return nil, err
	}
	health, ok := state.Get(-1).(*lua.LTable)
	if !ok {
		return nil, errors.New("the script returned no table")
	}
	return health, nil
}

func toLua(state *lua.LState, value any) lua.LValue {
	switch value := value.(type) {
	case map[string]any:
		table := state.NewTable()
		for name, field := range value {
			table.RawSetString(name, toLua(state, field))
		}
		return table
	case []any:
		table := state.NewTable()
		for _, item := range value {
			table.Append(toLua(state, item))
		}
		return table
	case string:
		return lua.LString(value)
	case bool:
		return lua.LBool(value)
	case int64:
		return lua.LNumber(value)
	case float64:
		return lua.LNumber(value)
	default:
		return lua.LNil
	}
}
