using System.Text.Json;
using System.Text.Json.Nodes;

namespace GitOpsKafka.Platform.Status;

/// <summary>
/// Adds the problems of a resource's pods to the messages of its conditions, and reads the next step from such a
/// message. Pure.
/// </summary>
public static class PodCauses
{
    private const string CauseSeparator = "; cause: ";

    private const string NextStepSeparator = "; next step: ";

    /// <summary>A status that an earlier release stored may name a denied pod after this text.</summary>
    private const string EarlierSeparator = "; a pod cannot be created: ";

    /// <summary>The maximum number of problems that a message names. The rest are counted.</summary>
    private const int MaxListed = 3;

    /// <summary>Appends the problems to each condition that says why the resource is not ready.</summary>
    /// <param name="problems">
    /// May be empty. Earlier problems are always removed, because a status can repeat the previous message.
    /// </param>
    public static JsonElement AddTo(JsonElement status, IReadOnlyList<PodProblem> problems)
    {
        if (!status.TryGetProperty("conditions", out var conditions) || conditions.ValueKind != JsonValueKind.Array)
            return status;
        JsonObject? changed = null;
        foreach (var (index, condition) in conditions.EnumerateArray().Index())
        {
            if (!ExplainsUnreadiness(condition) || !condition.TryGetProperty("message", out var text))
                continue;
            var message = text.ToString();
            var desired = Append(message.Split([CauseSeparator, EarlierSeparator], 2, default)[0], problems);
            if (desired == message)
                continue;
            changed ??= JsonObject.Create(status)!;
            changed["conditions"]![index]!["message"] = desired;
        }

        return changed is null ? status : JsonSerializer.SerializeToElement(changed);
    }

    /// <summary>Returns the causes and the next step that a message ends with, or null if it has none.</summary>
    public static string? FindIn(string message) => message.Split(CauseSeparator, 2) is [_, var causes] ? causes : null;

    /// <summary>Splits the next step off a message.</summary>
    /// <returns>The rest of the message, and the next step as a sentence; null if the message has none.</returns>
    public static (string Message, string NextStep)? SplitNextStep(string message)
    {
        var start = message.LastIndexOf(NextStepSeparator, StringComparison.Ordinal);
        if (start < 0 || message[(start + NextStepSeparator.Length)..] is not [var first, .. var rest])
            return null;
        return (message[..start], $"{char.ToUpperInvariant(first)}{rest}.");
    }

    /// <summary>Gives the next step of the first problem only, because the pods tend to fail alike.</summary>
    private static string Append(string message, IReadOnlyList<PodProblem> problems)
    {
        var unnamed = problems.Where(problem => !message.Contains(problem.Cause, StringComparison.Ordinal)).ToList();
        if (unnamed.Count == 0)
            return message;
        var causes = string.Join(", and ", unnamed.Take(MaxListed).Select(problem => problem.Cause));
        var more = unnamed.Count > MaxListed ? $", and {unnamed.Count - MaxListed} more" : "";
        return $"{message}{CauseSeparator}{causes}{more}{NextStepSeparator}{unnamed[0].NextStep}";
    }

    private static bool ExplainsUnreadiness(JsonElement condition) =>
        condition.GetProperty("type").GetString() switch
        {
            "Ready" => !condition.GetProperty("status").ValueEquals("True"),
            "Reconciling" or "Stalled" => true,
            _ => false,
        };
}
