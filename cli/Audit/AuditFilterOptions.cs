using System.CommandLine;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Audit;

/// <summary>The flags that build an <see cref="AuditLogFilter"/>.</summary>
internal sealed class AuditFilterOptions(Command command)
{
    private readonly Option<string?> _since = command.AddText(
        "--since",
        "Show only entries newer than a relative duration, such as 90s, 1h30m or 7d, or a timestamp, "
            + "such as 2026-03-01T12:00:00Z.",
        "WHEN"
    );
    private readonly Option<string?> _resource = command.AddText(
        "--resource",
        "Show only entries for this resource. With --namespace, KIND/NAME is enough.",
        "KIND/NAMESPACE/NAME"
    );
    private readonly Option<string?> _commit = command.AddText(
        "--commit",
        "Show only entries for this commit. A prefix of the SHA is enough.",
        "SHA"
    );
    private readonly Option<string?> _author = command.AddText(
        "--author",
        "Show only changes by this commit author or field manager. A part of the name or address is enough.",
        "NAME"
    );

    private readonly Option<string?> _field = command.AddText(
        "--field",
        "Show only changes of a field or a setting whose name contains this text, such as retention.ms.",
        "FIELD"
    );

    private readonly Option<string?> _namespace = command.AddNamespace(
        "Show only entries for resources in this namespace. Defaults to all namespaces."
    );
    private readonly Option<bool> _allNamespaces = command.AddAllNamespaces();

    /// <exception cref="CommandException">A value is invalid.</exception>
    public AuditLogFilter Read(TimeProvider time)
    {
        var @namespace = _allNamespaces.Value ? null : _namespace.Value;
        var since = _since.Value is { } when ? ParseTime(_since.Name, when, time.GetUtcNow()) : (DateTimeOffset?)null;
        var resource = _resource.Value is { } text ? ParseResource("--resource", text, @namespace) : null;
        return new AuditLogFilter(since, resource, _commit.Value)
        {
            Namespace = resource is null ? @namespace : null,
            Author = _author.Value,
            Field = _field.Value,
        };
    }

    public static DateTimeOffset ParseTime(string flag, string text, DateTimeOffset now) =>
        Durations.TryParse(text, now)
        ?? throw new CommandException(
            $"{flag} {text}: expected a duration such as 15m or 7d, or a timestamp such as 2026-03-01T12:00:00Z"
        );

    /// <param name="label">The name of the flag or argument, for the error message.</param>
    /// <exception cref="CommandException">The text does not name a resource.</exception>
    public static ResourceKey ParseResource(string label, string text, string? defaultNamespace)
    {
        var key = text.Split('/') switch
        {
            [var kind, var @namespace, var name] => KeyOf(kind, @namespace, name),
            [var kind, var name] when defaultNamespace is not null => KeyOf(kind, defaultNamespace, name),
            _ => null,
        };
        return key
            ?? throw new CommandException(
                $"{label} {text}: expected KIND/NAMESPACE/NAME, such as topic/streaming/orders.v1, "
                    + "or KIND/NAME with -n"
            );
    }

    /// <summary>Keeps an unknown kind as it is, because a newer release may have written events about it.</summary>
    private static ResourceKey? KeyOf(string kind, string @namespace, string name) =>
        ResourceKey.TryOf(KindNames.Find(kind)?.Type.Kind ?? kind, @namespace, name);
}
