using System.Text.RegularExpressions;
using GitOpsKafka.Worker.Deletions;
using Mono.Cecil;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// Finds the calls in compiled code that can destroy something without the deletion gate. The gate decorates the ports,
/// so the code of a kind can avoid it only with the class behind a port, or with a client that has no decorator. The
/// rule recognizes a destructive method by its verb.
/// </summary>
internal static partial class DeletionGateRule
{
    /// <summary>The methods of the ports whose decorators call the gate.</summary>
    public static readonly (Type Port, string Method)[] Gated =
    [
        (typeof(IKafkaAdmin), nameof(IKafkaAdmin.DeleteTopicAsync)),
        (typeof(IKafkaUsers), nameof(IKafkaUsers.RemovePasswordAsync)),
        (typeof(ISchemaRegistry), nameof(ISchemaRegistry.DeleteAsync)),
        (typeof(IConnectApi), nameof(IConnectApi.DeleteConnectorAsync)),
        (typeof(DelegatingConnectApi), nameof(IConnectApi.DeleteConnectorAsync)),
        (typeof(IKubernetesApi), nameof(IKubernetesApi.DeleteAsync)),
        (typeof(IKubernetesApi), nameof(IKubernetesApi.DeleteAndOrphanAsync)),
    ];

    /// <summary>The methods that remove only what the next reconciliation can create again.</summary>
    private static readonly string[] Reversible =
    [
        "IKafkaMembership.RemoveVoterAsync",
        "IKafkaUsers.RemoveAclsAsync",
        "IKubernetesApi.RemoveFinalizerAsync",
        "ReplicaThrottle.RemoveAsync",
    ];

    private static readonly Type[] Ports =
    [
        typeof(IKafkaAdminProvider),
        typeof(IConnectApiProvider),
        .. Gated.Select(method => method.Port),
    ];

    /// <summary>The classes behind the ports, which only the decorators may hold.</summary>
    private static readonly HashSet<string> Undecorated =
    [
        .. from type in typeof(Clients.Hosting.Decorators).Assembly.GetTypes()
        where Ports.Any(port => port.IsAssignableFrom(type))
        select type.FullName!.Replace('+', '/'),
    ];

    /// <returns>One line for each violation in the selected top-level types of the assembly.</returns>
    public static List<string> FindViolations(System.Reflection.Assembly assembly, Func<TypeDefinition, bool> select)
    {
        using var module = ModuleDefinition.ReadModule(assembly.Location);
        return [.. module.Types.Where(select).SelectMany(FindViolations).Distinct().Order(StringComparer.Ordinal)];
    }

    public static List<MethodReference> CallsOf(TypeDefinition type) =>
        WithNestedTypes(type)
            .SelectMany(part => part.Methods)
            .Where(method => method.HasBody)
            .SelectMany(method => method.Body.Instructions)
            .Select(instruction => instruction.Operand)
            .OfType<MethodReference>()
            .ToList();

    private static IEnumerable<string> FindViolations(TypeDefinition type)
    {
        var calls = CallsOf(type);
        var held = WithNestedTypes(type)
            .SelectMany(part => part.Fields.Select(field => field.FieldType))
            .Concat(type.Methods.SelectMany(method => method.Parameters).Select(parameter => parameter.ParameterType))
            .Concat(calls.OfType<GenericInstanceMethod>().SelectMany(call => call.GenericArguments))
            .Concat(calls.Select(call => call.DeclaringType));
        foreach (var client in held.Where(used => Undecorated.Contains(used.FullName)))
            yield return $"{type.Name} uses {client.Name} instead of its port";

        if (calls.Exists(call => call.DeclaringType.FullName == typeof(DeletionGate).FullName))
            yield break;
        foreach (var call in calls.Where(IsUngated))
            yield return $"{type.Name} calls {NameOf(call)} without the deletion gate";
    }

    private static bool IsUngated(MethodReference call) =>
        DestructiveVerb().IsMatch(call.Name)
        && CanReachServer(call.DeclaringType.GetElementType())
        && !Reversible.Contains(NameOf(call))
        && !Gated.Any(gated => $"{gated.Port.Name}.{gated.Method}" == NameOf(call));

    /// <summary>The rule checks the controllers themselves, and the core and the collections have no effects.</summary>
    private static bool CanReachServer(TypeReference type)
    {
        var name = type.FullName;
        if (name.StartsWith("System.", StringComparison.Ordinal))
            return name.StartsWith("System.Net.", StringComparison.Ordinal)
                || name.StartsWith("System.IO.", StringComparison.Ordinal);
        if (name.StartsWith("GitOpsKafka.Core.", StringComparison.Ordinal))
            return type.Namespace == typeof(IKafkaAdmin).Namespace;
        return !name.StartsWith("GitOpsKafka.Worker.", StringComparison.Ordinal);
    }

    private static string NameOf(MethodReference call) => $"{call.DeclaringType.Name}.{call.Name}";

    private static IEnumerable<TypeDefinition> WithNestedTypes(TypeDefinition type) =>
        type.NestedTypes.SelectMany(WithNestedTypes).Prepend(type);

    [GeneratedRegex(
        "^(get_Delete$|(Delete|Remove|Destroy|Drop|Erase|Purge|Reset|Truncate|Wipe)([A-Z]|$))",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex DestructiveVerb();
}
