using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Output;

/// <summary>Formats an event as one line. Pure.</summary>
internal static class EventLine
{
    // The length of the longest event type. A fixed width keeps the columns aligned while lines are streamed.
    private const int TypeWidth = 18;

    private const int IdWidth = 8;

    /// <summary>
    /// Returns a line such as <c>2026-03-01 12:00:05Z change.applied 4f2a91c0 KafkaTopic/streaming/orders.v1 set
    /// retention.ms in 1.2s</c>.
    /// </summary>
    public static StyledLine Of(EventEnvelope envelope) =>
        StyledLine.Of(
            (Durations.FormatTime(envelope.Time) + "  ", Tone.Faint),
            (EventText.ShortType(envelope.Data).PadRight(TypeWidth) + "  ", EventText.LevelOf(envelope.Data).ToTone()),
            (EventText.ShortId(ChangeHistory.IdOf(envelope.Data) ?? "").PadRight(IdWidth) + "  ", Tone.Plain),
            (envelope.Subject + "  ", Tone.Strong),
            (EventText.Describe(envelope.Data), Tone.Plain)
        );
}
