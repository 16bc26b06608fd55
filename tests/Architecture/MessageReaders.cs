using Mono.Cecil;
using Mono.Cecil.Cil;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// Finds the compiled code that searches or splits one of our messages. It follows each message from its property
/// through locals, fields, arguments and return values, so a helper with another name does not hide the reader. The
/// message of an exception does not count, because it usually quotes a server. It also finds the code that compares any
/// text with a phrase.
/// </summary>
internal sealed class MessageReaders
{
    private static readonly string[] Getters =
    [
        "get_Message",
        "get_Explanation",
        "get_Remark",
        "get_Step",
        "get_WaitingFor",
        "get_RestartFor",
        "Describe",
    ];

    private static readonly string[] Searches =
    [
        "Contains",
        "StartsWith",
        "EndsWith",
        "IndexOf",
        "LastIndexOf",
        "Split",
        "IsMatch",
        "Match",
        "Matches",
    ];

    private readonly Dictionary<string, Origin> _slots = [];
    private readonly SortedSet<string> _readers = new(StringComparer.Ordinal);
    private readonly Dictionary<MethodReference, string> _names = [];
    private bool _hasChanged;

    private enum Origin
    {
        Other,

        /// <summary>A message from a caller. It is not followed out of the method, which has other callers too.</summary>
        Argument,
        Message,
    }

    /// <returns>The names of the top-level types that read a message, in order.</returns>
    public static List<string> Find(IEnumerable<TypeDefinition> types)
    {
        var search = new MessageReaders();
        var methods = types.SelectMany(type => MethodsOf(type).Select(method => (type.Name, method))).ToList();
        do
        {
            search._hasChanged = false;
            foreach (var (type, method) in methods)
                search.Visit(type, method);
        } while (search._hasChanged);
        return [.. search._readers];
    }

    private static IEnumerable<MethodDefinition> MethodsOf(TypeDefinition type) =>
        type.Methods.Where(method => method.HasBody).Concat(type.NestedTypes.SelectMany(MethodsOf));

    private void Visit(string type, MethodDefinition method)
    {
        var name = NameOf(method);
        var stack = new List<Origin>();
        var stacksAtTargets = new Dictionary<Instruction, List<Origin>>();
        foreach (var instruction in method.Body.Instructions)
        {
            if (stacksAtTargets.TryGetValue(instruction, out var joined))
                stack = Merge(stack, joined);
            var operands = Pop(stack, CountOperands(instruction, method));
            var result = Evaluate(instruction, operands, name);
            if (
                instruction.Operand is MethodReference call
                && (IsSearch(instruction, call, operands) || ComparesWithPhrase(instruction, call))
            )
                _readers.Add(type);
            stack.AddRange(Enumerable.Repeat(result, CountResults(instruction)));
            if (instruction.Operand is Instruction target)
                stacksAtTargets[target] = Merge(stack, stacksAtTargets.GetValueOrDefault(target) ?? []);
            if (instruction.OpCode.FlowControl is FlowControl.Branch or FlowControl.Return or FlowControl.Throw)
                stack = [];
        }
    }

    private Origin Evaluate(Instruction instruction, List<Origin> operands, string method)
    {
        if (instruction.OpCode.FlowControl == FlowControl.Call && instruction.Operand is MethodReference call)
            return EvaluateCall(call, operands);
        if (instruction.OpCode == OpCodes.Ret && operands is [Origin.Message])
            Raise($"{method} result", Origin.Message);
        if (instruction.OpCode == OpCodes.Dup)
            return operands[0];
        if (SlotOf(instruction, method) is not { } slot)
            return Origin.Other;
        if (instruction.OpCode.Name.StartsWith("st", StringComparison.Ordinal))
            Raise(slot, operands[^1]);
        return _slots.GetValueOrDefault(slot);
    }

    private Origin EvaluateCall(MethodReference call, List<Origin> operands)
    {
        if (IsTextMethod(call))
            return call.ReturnType.IsPrimitive ? Origin.Other : operands.FirstOrDefault();
        if (!IsOurs(call.DeclaringType))
            return Origin.Other;

        var name = NameOf(call);
        var first = call.HasThis ? 1 : 0;
        foreach (var (index, operand) in operands.TakeLast(call.Parameters.Count).Index())
        {
            if (operand != Origin.Other)
                Raise($"{name} arg {first + index}", Origin.Argument);
        }

        // The message of a commit is a user's text.
        var isMessage =
            call is { HasThis: true, ReturnType.Name: nameof(String), DeclaringType.Name: not "Commit" }
            && Getters.Contains(call.Name);
        return isMessage ? Origin.Message : _slots.GetValueOrDefault($"{name} result");
    }

    private static bool IsSearch(Instruction instruction, MethodReference call, List<Origin> operands)
    {
        if (!Searches.Contains(call.Name))
            return false;
        if (call.DeclaringType.Name == "Regex")
            return operands.Exists(operand => operand != Origin.Other);
        return IsTextMethod(call) && operands.FirstOrDefault() != Origin.Other && !SearchesLineBreak(instruction);
    }

    /// <summary>
    /// Returns whether the last operand of a comparison, or of a lookup in a collection, is a literal with at least three
    /// words. The compiler turns a constant into such a literal. Uppercase words are labels, as in a PEM file.
    /// </summary>
    private static bool ComparesWithPhrase(Instruction instruction, MethodReference call)
    {
        var isLookup = call.Name == "Contains" && call.DeclaringType.FullName != "System.String";
        if (!isLookup && call.Name is not ("op_Equality" or "op_Inequality" or "Equals"))
            return false;
        var load = instruction.Previous;
        if (call.Parameters.LastOrDefault()?.ParameterType.Name == nameof(StringComparison))
            load = load.Previous;
        return load?.Operand is string text && text.Split(' ').Count(word => word.Any(char.IsLower)) >= 3;
    }

    /// <summary>An output may lay out the lines of a message, which does not depend on its words.</summary>
    private static bool SearchesLineBreak(Instruction call)
    {
        for (
            var load = call.Previous;
            load.OpCode.Name.StartsWith("ldc.", StringComparison.Ordinal);
            load = load.Previous
        )
        {
            if (load.Operand is (sbyte)'\n')
                return true;
        }

        return false;
    }

    private static string? SlotOf(Instruction instruction, string method) =>
        instruction.Operand switch
        {
            FieldReference field when IsOurs(field.DeclaringType) =>
                $"{field.DeclaringType.GetElementType().FullName} {field.Name}",
            VariableDefinition local => $"{method} loc {local.Index}",
            ParameterDefinition parameter => $"{method} arg {parameter.Sequence}",
            // The short forms, such as ldarg.1 and stloc.0, have the index in their name.
            null when instruction.OpCode.Name is [_, _, .. var kind and ("arg" or "loc"), '.', var index] =>
                $"{method} {kind} {index}",
            _ => null,
        };

    private static int CountOperands(Instruction instruction, MethodDefinition method)
    {
        var code = instruction.OpCode;
        if (code.FlowControl == FlowControl.Call && instruction.Operand is IMethodSignature call)
            return call.Parameters.Count + (call.HasThis && code != OpCodes.Newobj ? 1 : 0);
        if (code == OpCodes.Ret)
            return method.ReturnType.MetadataType == MetadataType.Void ? 0 : 1;
        // The other names list the operands, as in Popref_popi_popi.
        return code.StackBehaviourPop is StackBehaviour.Pop0 or StackBehaviour.PopAll
            ? 0
            : code.StackBehaviourPop.ToString().Count(letter => letter == '_') + 1;
    }

    private static int CountResults(Instruction instruction) =>
        instruction.OpCode.StackBehaviourPush switch
        {
            StackBehaviour.Push0 => 0,
            StackBehaviour.Push1_push1 => 2,
            StackBehaviour.Varpush
                when ((IMethodSignature)instruction.Operand).ReturnType.GetElementType().Name == "Void" => 0,
            _ => 1,
        };

    /// <summary>A catch block starts with an exception that no instruction has pushed.</summary>
    private static List<Origin> Pop(List<Origin> stack, int count)
    {
        stack.InsertRange(0, Enumerable.Repeat(Origin.Other, Math.Max(0, count - stack.Count)));
        var operands = stack[^count..];
        stack.RemoveRange(stack.Count - count, count);
        return operands;
    }

    private static List<Origin> Merge(List<Origin> left, List<Origin> right) =>
        [
            .. Enumerable
                .Range(0, Math.Max(left.Count, right.Count))
                .Select(index => new[] { left.ElementAtOrDefault(index), right.ElementAtOrDefault(index) }.Max()),
        ];

    private void Raise(string slot, Origin origin)
    {
        if (origin <= _slots.GetValueOrDefault(slot))
            return;
        _slots[slot] = origin;
        _hasChanged = true;
    }

    private static bool IsTextMethod(MethodReference call) =>
        call.DeclaringType.FullName is "System.String" or "System.MemoryExtensions";

    private static bool IsOurs(TypeReference type) =>
        type.FullName.StartsWith("GitOpsKafka.", StringComparison.Ordinal);

    private string NameOf(MethodReference method)
    {
        if (_names.TryGetValue(method, out var name))
            return name;
        var parameters = string.Join(',', method.Parameters.Select(parameter => parameter.ParameterType.Name));
        return _names[method] = $"{method.DeclaringType.GetElementType().FullName}::{method.Name}({parameters})";
    }
}
