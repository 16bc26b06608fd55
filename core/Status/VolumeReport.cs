namespace GitOpsKafka.Core.Status;

/// <summary>
/// What a start script found wrong with a volume before its container last crashed. The script writes it as JSON to the
/// termination message. Immutable.
/// </summary>
/// <param name="Volume">The name of the volume in the pod, such as <c>data-0</c>.</param>
/// <param name="IsFull">Whether the volume is full. Otherwise it has failed.</param>
public sealed record VolumeReport(string Volume, bool IsFull)
{
    /// <param name="termination">The state of a terminated container.</param>
    /// <returns>Null unless its message is a report.</returns>
    internal static VolumeReport? Of(JsonElement? termination)
    {
        if (termination?.Text("message") is not ['{', ..] json)
            return null;
        try
        {
            var report = JsonElement.Parse(json);
            return report.Text("volume") is { } volume && report.At("isFull") is { } isFull
                ? new VolumeReport(volume, isFull.ValueKind == JsonValueKind.True)
                : null;
        }
        catch (JsonException)
        {
            // The message can also be the end of a log in JSON format.
            return null;
        }
    }
}
