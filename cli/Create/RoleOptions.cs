using System.CommandLine;
using GitOpsKafka.Core.Kinds.Topics.Templates;

namespace GitOpsKafka.Cli.Create;

/// <summary>The flags that describe the role of a user.</summary>
internal sealed class RoleOptions(Command command)
{
    private readonly Option<string?> _role = command
        .AddOption<string?>(
            "--role",
            "What the user does. The role streams is for a Kafka Streams application.",
            "producer|consumer|streams"
        )
        .AcceptOnlyFromAmong("producer", "consumer", "streams");

    private readonly Option<string[]> _topics = ManifestOptions.AddRepeated(
        command,
        "--topic",
        "A topic that a producer writes, or that another role reads. A final * makes it a prefix.",
        "NAME,..."
    );
    private readonly Option<string?> _group = command.AddText(
        "--group",
        "The group of a consumer, or the application.id of a Streams application.",
        "ID"
    );
    private readonly Option<string[]> _outputs = ManifestOptions.AddRepeated(
        command,
        "--output-topic",
        "A topic that a Streams application writes.",
        "NAME,..."
    );
    private readonly Option<string?> _transactionalId = command.AddText(
        "--transactional-id",
        "The transactional.id of a producer.",
        "ID"
    );

    /// <returns>Null if none of the flags is set.</returns>
    /// <exception cref="CommandException">The flags do not fit the role.</exception>
    public AccessTemplate? Read()
    {
        var role = _role.Value;
        var access = new AccessTemplate(
            Enum.Parse<AccessRole>(role ?? "producer", ignoreCase: true),
            ReadTopics(_topics)
        )
        {
            Group = _group.Value,
            TransactionalId = _transactionalId.Value,
            OutputTopics = ReadTopics(_outputs),
        };
        if (role is null)
            return access is { Topics.Count: 0, Group: null, TransactionalId: null, OutputTopics.Count: 0 }
                ? null
                : throw new CommandException(
                    "--role is required with --topic, --group, --output-topic and --transactional-id"
                );
        return access.FindProblem() is { } problem
            ? throw new CommandException($"--role {role}: {problem}; see --help")
            : access;
    }

    private static string[] ReadTopics(Option<string[]> option) =>
        [.. option.Values.SelectMany(AccessTemplate.SplitTopics)];
}
