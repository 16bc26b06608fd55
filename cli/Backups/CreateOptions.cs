using System.CommandLine;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The flags that say what <c>backup create</c> copies, and how.</summary>
internal sealed class CreateOptions(Command command)
{
    /// <summary>The length of a round, which is also the most work that an interruption loses.</summary>
    private static readonly TimeSpan RoundDuration = TimeSpan.FromSeconds(30);

    private readonly SelectionOptions _topics = new(command, "topic");
    private readonly SelectionOptions _groups = new(command, "group");
    private readonly Option<string[]> _schemaTopics = command.AddOption<string[]>(
        "--schema-topic",
        "The topic of a schema registry, which is always copied and is restored first. Can be repeated.",
        "TOPIC"
    );
    private readonly Option<string?> _retention = command.AddText(
        "--retention",
        "Expire the checkpoints that are older than this, such as 30d. By default, nothing expires.",
        "DURATION"
    );
    private readonly Option<string?> _compression = command
        .AddText(
            "--compression",
            "The compression codec. It applies to stored records that their producers did not compress. "
                + "Defaults to zstd.",
            "zstd|none"
        )
        .AcceptOnlyFromAmong("zstd", "none");
    private readonly Option<string?> _rate = command.AddText(
        "--max-bytes-per-second",
        "Limit the transfer rate, such as 50Mi. It applies to reads from Kafka.",
        "QUANTITY"
    );
    private readonly Option<string?> _commit = command.AddText(
        "--git-commit",
        "The Git commit to record in the checkpoint, for 'backup restore --at-commit'.",
        "SHA"
    );
    private readonly Option<string?> _timeout = command.AddText(
        "--timeout",
        "The maximum time to wait. It applies to outages and open transactions, not to the copy. Defaults to 2m.",
        "DURATION"
    );

    /// <summary>Returns the settings, with an empty owner.</summary>
    /// <exception cref="CommandException">A flag is invalid.</exception>
    public BackupSettings Read() =>
        new()
        {
            Owner = "",
            Topics = _topics.Read(),
            Groups = _groups.Read(),
            SchemaTopics = SelectionOptions.Split(_schemaTopics.Values),
            Interval = RoundDuration,
            Retention = ReadDuration(_retention),
            Compress = _compression.Value != "none",
            MaxBytesPerSecond = _rate.Value is { } rate ? RestoreOptions.ParseRate(rate) : null,
        };

    public TimeSpan ReadTimeout() => ReadDuration(_timeout) ?? TimeSpan.FromMinutes(2);

    public string? ReadCommit()
    {
        if (_commit.Value is not { } commit)
            return null;
        return commit.Length is >= 7 and <= 64 && commit.All(char.IsAsciiHexDigit)
            ? commit.ToLowerInvariant()
            : throw new CommandException(
                $"--git-commit {commit}: expected a hash, such as that from 'git rev-parse HEAD'"
            );
    }

    private static TimeSpan? ReadDuration(Option<string?> option)
    {
        if (option.Value is not { } text)
            return null;
        return DurationText.TryParse(text) is { Ticks: > 0 } duration
            ? duration
            : throw new CommandException(
                $"{option.Name} {text}: expected a positive duration, such as 90s, 12h or 30d"
            );
    }
}
