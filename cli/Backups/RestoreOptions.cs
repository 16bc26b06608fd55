using System.CommandLine;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The flags that say what a restore writes.</summary>
internal sealed class RestoreOptions(Command command)
{
    private const string RemoveMembers = "remove-members";

    private readonly SelectionOptions _topics = new(command, "topic");
    private readonly Option<string[]> _rename = command.AddOption<string[]>(
        "--rename",
        "Restore a topic under another name. Both names can have one asterisk (*). Can be repeated.",
        "FROM=TO"
    );
    private readonly Option<string?> _time = command.AddText(
        "--at-time",
        "Restore the last checkpoint at or before this time, such as 2026-03-01T12:00:00Z.",
        "TIME"
    );
    private readonly Option<long?> _checkpoint = command.AddOption<long?>(
        "--at-checkpoint",
        "Restore the checkpoint with this number.",
        "NUMBER"
    );
    private readonly Option<string?> _commit = command.AddText(
        "--at-commit",
        "Restore the last checkpoint that was taken while this Git commit was active.",
        "SHA"
    );
    private readonly SelectionOptions _groups = new(command, "group");
    private readonly Option<string> _activeGroups = command.AddChoice(
        "--active-groups",
        "Whether to wait for a consumer group that has members, or to remove them.",
        "wait",
        RemoveMembers
    );
    private readonly Option<bool> _acls = command.AddFlag("--acls", "Also create all ACLs of the checkpoint.");
    private readonly Option<bool> _quotas = command.AddFlag("--quotas", "Also set all quotas of the checkpoint.");
    private readonly Option<bool> _noSchemas = command.AddFlag(
        "--no-schemas",
        "Neither restore nor check the topics of schema registries."
    );
    private readonly Option<bool> _noFence = command.AddFlag(
        "--no-fence",
        "Add no ACLs that keep clients away from the topics. Required if you are not a super user."
    );
    private readonly Option<bool> _acceptLoss = command.AddFlag(
        "--accept-record-loss",
        "Restore although the retention or the cleanup policy of a target topic would delete restored records."
    );
    private readonly Option<string?> _compression = command
        .AddText(
            "--compression",
            "The compression codec. The brokers apply it. Defaults to the compression.type of each topic.",
            string.Join('|', TopicConfigs.Codecs)
        )
        .AcceptOnlyFromAmong(TopicConfigs.Codecs);
    private readonly Option<string?> _rate = command.AddText(
        "--max-bytes-per-second",
        "Limit the transfer rate, such as 50Mi. It applies to writing records and to reading them back.",
        "QUANTITY"
    );
    private readonly Option<string?> _id = AddId(command, "Defaults to a hash of the selection and the cluster ID.");

    /// <param name="note">A sentence that follows the general description.</param>
    public static Option<string?> AddId(Command command, string note) =>
        command.AddText("--id", $"The ID of the restore. {note}", "ID");

    /// <exception cref="CommandException">The flag is missing.</exception>
    public static string ReadRequiredId(Option<string?> option)
    {
        var id = option.Value ?? throw new CommandException("no restore is specified; pass --id");
        RestoreIds.Check(id);
        return id;
    }

    /// <summary>Returns the settings. Their id is empty unless the flag gives one.</summary>
    /// <exception cref="CommandException">A flag is invalid.</exception>
    public RestoreSettings Read() =>
        new()
        {
            Id = _id.Value is null ? "" : ReadRequiredId(_id),
            Point = ReadPoint(),
            Topics = _topics.Read(),
            Rename = [.. SelectionOptions.Split(_rename.Values).Select(ParseRename)],
            Groups = _groups.Read(),
            ActiveGroups = _activeGroups.Value == RemoveMembers ? ActiveGroups.RemoveMembers : ActiveGroups.Wait,
            Acls = _acls.Value,
            Quotas = _quotas.Value,
            Schemas = !_noSchemas.Value,
            Fence = !_noFence.Value,
            AcceptRecordLoss = _acceptLoss.Value,
            Compression = _compression.Value,
            MaxBytesPerSecond = _rate.Value is { } rate ? ParseRate(rate) : null,
        };

    private static TopicRename ParseRename(string text) =>
        text.Split('=') is [{ Length: > 0 } from, { Length: > 0 } to]
            ? new TopicRename { From = from, To = to }
            : throw new CommandException($"--rename {text}: expected FROM=TO, such as orders=orders-restored");

    public static long ParseRate(string text) =>
        Quantity.TryParse(text, out var rate) && rate.Value is >= 1 and <= long.MaxValue
            ? (long)rate.Value
            : throw new CommandException($"--max-bytes-per-second {text}: expected a positive quantity, such as 50Mi");

    // A relative time is not accepted, because the repeated command would not resume the same restore.
    private static DateTimeOffset ParseTime(string text) =>
        TimeText.TryParse(text)
        ?? throw new CommandException($"--at-time {text}: expected a timestamp such as 2026-03-01T12:00:00Z");

    private RestorePoint ReadPoint()
    {
        if (new Option[] { _time, _checkpoint, _commit }.Count(option => option.IsSet) > 1)
            throw new CommandException("pass only one of --at-time, --at-checkpoint and --at-commit");
        return new RestorePoint
        {
            Time = _time.Value is { } time ? ParseTime(time) : null,
            Checkpoint = _checkpoint.Value,
            Commit = _commit.Value,
        };
    }
}
