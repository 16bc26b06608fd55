namespace GitOpsKafka.Core.Kinds.Groups;

/// <summary>
/// Finds out from a group's offsets whether an interrupted reset reached Kafka. The numbers alone do not show that,
/// because a group that was moved back returns to its previous offsets. The worker therefore marks the previous offsets
/// in their metadata first, and any later commit replaces the mark. Pure. See decision 0077.
/// </summary>
public static class ResetEvidence
{
    /// <summary>Returns the metadata of the previous offsets.</summary>
    public static string PreparedMark(string id) => Mark("prepared", id);

    /// <summary>Returns the metadata of the new offsets.</summary>
    public static string AppliedMark(string id) => Mark("applied", id);

    /// <returns>
    /// Applied if Kafka has or had the new offsets; Unconfirmed if it has only some, or if clients have replaced all
    /// evidence in a topic; null if the reset has not reached Kafka and can start again.
    /// </returns>
    public static ResetState? Of(ResetRecord started, GroupPosition position)
    {
        var offsets = started.Moves.Select(move => (Move: move, Stored: position.Offsets.GetValueOrDefault(move.Id)));

        // The offsets of a share group have no metadata.
        if (started.IsShareGroup)
            return offsets.All(entry => entry.Stored?.Offset == entry.Move.To)
                ? ResetState.Applied
                : ResetState.Unconfirmed;

        var untouchedTopics = offsets
            .Where(entry =>
                entry.Stored is null ? entry.Move.From is null : entry.Stored.Metadata == PreparedMark(started.Id)
            )
            .Select(entry => entry.Move.Topic)
            .ToHashSet(StringComparer.Ordinal);

        // Kafka stores the offsets of one commit in one batch, but omits the topics that it rejects.
        if (offsets.Any(entry => entry.Stored?.Metadata == AppliedMark(started.Id)))
            return untouchedTopics.Count > 0 ? ResetState.Unconfirmed : ResetState.Applied;

        return started.Moves.All(move => untouchedTopics.Contains(move.Topic)) ? null : ResetState.Unconfirmed;
    }

    /// <summary>Kafka Streams decodes the metadata as Base64, and ignores a version that it does not know.</summary>
    private static string Mark(string phase, string id) =>
        Convert.ToBase64String(Encoding.UTF8.GetBytes($"gitopskafka:{phase}:{id}"));
}
