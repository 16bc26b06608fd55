using System.CommandLine;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Operations;

/// <summary>The arguments and flags with which a command selects one live resource.</summary>
/// <param name="whenOmitted">The help for a command line without a resource; null if one is required.</param>
/// <param name="namespaceNote">An addition to the help of <c>--namespace</c>.</param>
internal sealed class ResourceArguments(
    Command command,
    CliServices services,
    string? whenOmitted = null,
    string namespaceNote = ""
)
{
    private const string Forms = "KIND/NAME, KIND NAME or KIND/NAMESPACE/NAME";

    private readonly Argument<string?> _resource = AddResource(command, whenOmitted);
    private readonly Argument<string?> _name = command.AddOptionalArgument(
        "NAME",
        "The name of the resource, if RESOURCE is only a kind."
    );
    private readonly Option<string?> _namespace = command.AddNamespace(
        $"The namespace of the resource. Defaults to the namespace of the current context{namespaceNote}."
    );
    private readonly KubernetesOptions _kubernetes = new(command, services);

    public KubernetesAccess Connect() => _kubernetes.Connect();

    /// <summary>Returns the value of <c>--namespace</c>, or null if it is not set.</summary>
    /// <exception cref="CommandException">The value cannot be a namespace.</exception>
    public string? ReadNamespace() => CheckNamespace(_namespace.Value);

    /// <inheritdoc cref="ReadNamespace"/>
    public static string? CheckNamespace(string? value)
    {
        if (value is not null && (value.Length == 0 || value.Contains('/', StringComparison.Ordinal)))
            throw new CommandException($"--namespace \"{value}\": expected the name of a namespace");
        return value;
    }

    /// <returns>Null if the command line names no resource.</returns>
    /// <exception cref="CommandException">The kind is unknown, or the arguments are malformed.</exception>
    public ResourceKey? Read(KubernetesAccess access) =>
        _resource.Value is { } resource ? Parse(resource, _name.Value, ReadNamespace(), access) : null;

    /// <param name="flag">The value of <c>--namespace</c>; null if it is not set.</param>
    /// <inheritdoc cref="Read" path="/exception"/>
    public static ResourceKey Parse(string resource, string? name, string? flag, KubernetesAccess access)
    {
        var text = name is null ? resource : $"{resource} {name}";
        var key = (resource.Split('/'), name) switch
        {
            ([var kind], not null) => KeyOf(kind, flag ?? access.Namespace, name),
            ([var kind, var last], null) => KeyOf(kind, flag ?? access.Namespace, last),
            ([var kind, var @namespace, var last], null) => KeyOf(kind, @namespace, last),
            _ => null,
        };
        if (key is null)
            throw new CommandException($"{text}: expected {Forms}");
        if (flag is not null && flag != key.Namespace)
            throw new CommandException($"{text} is not in namespace {flag}; remove --namespace");
        return key;
    }

    /// <summary>Describes a resource that does not exist.</summary>
    public static string NotFound(ResourceKey key) =>
        $"{key.Kind} {key.Name} not found in namespace {key.Namespace}; select another namespace with -n";

    private static Argument<string?> AddResource(Command command, string? whenOmitted)
    {
        var description = $"A resource, such as kafkatopic/orders or source/platform. {whenOmitted}".TrimEnd();
        var resource = command.AddOptionalArgument("RESOURCE", description);
        if (whenOmitted is null)
            resource.Arity = ArgumentArity.ExactlyOne;
        return resource.WithCompletions(() => KindNames.All);
    }

    private static ResourceKey? KeyOf(string kind, string @namespace, string name) =>
        ResourceKey.TryOf(KindNames.Get(kind).Type.Kind, @namespace, name);
}
