import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.*;

/**
 * Prints TLC's value of each definition E0, E1, ... of the module Cases on its first step, as JSON.
 * A run of TLC would end at the first error. See compare_values.py.
 */
public class TlcValues {
    public static void main(String[] args) {
        tlc2.util.FP64.Init();
        FastTool tool = new FastTool("Cases", "Cases");
        TLCState before = tool.getInitStates().elementAt(0);
        TLCState after = tool.getNextStates(tool.getActions()[0], before).elementAt(0);
        before.deepNormalize();
        after.deepNormalize();
        for (OpDefNode definition : tool.getSpecProcessor().getRootModule().getOpDefs()) {
            String name = definition.getName().toString();
            if (!name.matches("E[0-9]+")) {
                continue;
            }
            String answer;
            try {
                answer = encode((Value) tool.eval(definition.getBody(), Context.Empty, before, after,
                        EvalControl.Clear, CostModel.DO_NOT_RECORD)).toString();
            } catch (RuntimeException error) {
                answer = "null";
            }
            System.out.println("value " + name + " " + answer);
        }
        System.exit(0);
    }

    private static JsonElement encode(Value value) {
        if (value instanceof IntValue) {
            return new JsonPrimitive(((IntValue) value).val);
        }
        if (value instanceof BoolValue) {
            return new JsonPrimitive(((BoolValue) value).val);
        }
        if (value instanceof StringValue) {
            return new JsonPrimitive(((StringValue) value).val.toString());
        }
        JsonObject tagged = new JsonObject();
        JsonArray parts = new JsonArray();
        if (value instanceof ModelValue) {
            tagged.addProperty("model", value.toString());
        } else if (value instanceof FunctionValue) {
            FcnRcdValue function = (FcnRcdValue) value.toFcnRcd().normalize();
            Value[] arguments = function.getDomainAsValues();
            for (int i = 0; i < arguments.length; i++) {
                parts.add(encode(arguments[i]));
                parts.add(encode(function.values[i]));
            }
            tagged.add("function", parts);
        } else {
            for (Value element : ((SetEnumValue) value.toSetEnum().normalize()).elems.toArray()) {
                parts.add(encode(element));
            }
            tagged.add("set", parts);
        }
        return tagged;
    }
}
