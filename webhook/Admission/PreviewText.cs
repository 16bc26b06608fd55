namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Formats each effect as one warning, with the same wording as the plan. Items that would make a warning too long for
/// the API server are only counted. Pure.
/// </summary>
internal static class PreviewText
{
    private const string FirstPrefix = "this change will ";

    public static ImmutableArray<string> ToWarnings(ImmutableArray<Effect> effects)
    {
        var maxLength = WarningList.MaxWarningLength - FirstPrefix.Length;
        return [.. effects.Select((effect, index) => (index == 0 ? FirstPrefix : "then ") + effect.Abridge(maxLength))];
    }
}
