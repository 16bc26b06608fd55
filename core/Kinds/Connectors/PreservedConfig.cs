using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>
/// Implements <c>spec.preservedConfig</c>. The values of these keys are in no plan. A worker reads them from Kafka
/// Connect and sends them back, because Connect can only replace a whole configuration. Pure.
/// </summary>
public static class PreservedConfig
{
    /// <summary>The reason of a blocked change for which Kafka Connect does not have the preserved values.</summary>
    public const string PreservedConfigMissing = nameof(PreservedConfigMissing);

    /// <summary>The reason of a blocked change for which Kafka Connect returns a mask instead of a value.</summary>
    public const string PreservedConfigMasked = nameof(PreservedConfigMasked);

    private const string Redacted = "<redacted>";
    private const string Ellipsis = "…";

    /// <summary>Returns the effect with the preserved values. The result must be sent only to Kafka Connect.</summary>
    public static Effect Complete(Effect effect, KafkaConnector connector, ConnectorView? view) =>
        effect is ConnectorEffect.ConfigureConnector configure
            ? configure with
            {
                Config = configure.Config.SetItems(ValuesOf(connector, view)),
            }
            : effect;

    /// <summary>Redacts the preserved values in a message from Kafka Connect, which may quote them.</summary>
    public static string Hide(string message, KafkaConnector connector, ConnectorView? view)
    {
        // A summary of a stack trace can contain a single line of a value.
        var secrets = ValuesOf(connector, view)
            .SelectMany(setting =>
                setting.Value.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            )
            .ToList();
        var isHidden = new bool[message.Length];
        foreach (var (start, length) in secrets.SelectMany(secret => FindOccurrences(message, secret)))
            Array.Fill(isHidden, value: true, start, length);
        return string.Concat(
            message.Select(
                (character, index) =>
                    !isHidden[index] ? $"{character}"
                    : index > 0 && isHidden[index - 1] ? ""
                    : Redacted
            )
        );
    }

    /// <summary>
    /// Returns the view with the preserved values redacted in the errors of the connector and its tasks.
    /// </summary>
    internal static ConnectorView HideInErrors(KafkaConnector? connector, ConnectorView view)
    {
        if (connector?.Spec.PreservedConfig is not { Count: > 0 })
            return view;
        return view with
        {
            Error = HideIn(view.Error),
            Tasks = [.. view.Tasks.Select(task => task with { Error = HideIn(task.Error) })],
        };

        string? HideIn(string? error) => error is null ? null : Hide(error, connector, view);
    }

    /// <summary>Returns whether the manifest preserves a key. A key that it also sets is not preserved.</summary>
    internal static bool Preserves(this KafkaConnector connector, string key) =>
        connector.Spec.PreservedConfig?.Contains(key, StringComparer.Ordinal) == true
        && !ConnectorConfig.Of(connector).ContainsKey(key);

    /// <summary>Blocks a write that would leave the connector without its preserved values.</summary>
    internal static BlockReason? CheckAvailable(KafkaConnector connector, ConnectorView? view)
    {
        if (connector.Spec.PreservedConfig is not { Count: > 0 })
            return null;

        const string Remedy = "or move the keys to spec.config as config provider references";
        if (view is null)
        {
            return new BlockReason(
                PreservedConfigMissing,
                $"connector {connector.ConnectorName} does not exist, so the keys in spec.preservedConfig have no "
                    + $"values; create it in Kafka Connect, {Remedy}"
            );
        }

        var isMasked = ValuesOf(connector, view).Any(setting => MaskedValues.IsMask(setting.Key, setting.Value));
        return isMasked && !ConnectorConfig.ChangedKeys(connector, view).IsEmpty
            ? new BlockReason(
                PreservedConfigMasked,
                "Kafka Connect reports a mask instead of a preserved value, and a write would store that mask; "
                    + $"change the connector in Kafka Connect, {Remedy}"
            )
            : null;
    }

    private static IEnumerable<KeyValuePair<string, string>> ValuesOf(KafkaConnector connector, ConnectorView? view) =>
        view?.Config.Where(setting => connector.Preserves(setting.Key)) ?? [];

    /// <summary>Finds the secret, and its beginning at the end of a message that was truncated.</summary>
    private static IEnumerable<(int Start, int Length)> FindOccurrences(string message, string secret)
    {
        for (var start = 0; start < message.Length; start++)
        {
            var length = message.AsSpan(start).CommonPrefixLength(secret);
            var isTruncated =
                length > 0 && message.AsSpan(start + length).StartsWith(Ellipsis, StringComparison.Ordinal);
            if (length == secret.Length || isTruncated)
                yield return (start, length);
        }
    }
}
