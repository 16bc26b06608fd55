namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>Creates the bodies of notifications. The names in the JSON form are a stable interface. Pure.</summary>
internal static class NotificationBodies
{
    private const int MaxSlackProblems = 10;
    private const int MaxSlackLineLength = 300;

    /// <summary>The line of an automatic action also has its reason and its client impact.</summary>
    private const int MaxSlackActionLength = 600;

    private const int MaxMessageLength = 1_000;

    /// <summary>The length after which no problem is added, because Slack splits long messages.</summary>
    private const int MaxSlackLength = 2_000;

    /// <summary>The length after which no link is added. Slack splits a message at 4,000 characters.</summary>
    private const int MaxSlackLengthWithLinks = 3_000;

    /// <summary>
    /// Returns a message for Slack or a compatible server. Users' text is in a code block, because Slack has no escape
    /// for its formatting characters and Mattermost ignores <c>mrkdwn: false</c>.
    /// </summary>
    public static JsonObject ToSlack(Notification notification, ConsoleLinks? links)
    {
        var text = new StringBuilder(notification.Summary).Append("\n```\n");
        var listed = 0;
        foreach (var problem in notification.Listed.Take(MaxSlackProblems))
        {
            if (text.Length > MaxSlackLength)
                break;
            var maxLength = problem.Type == ProblemType.Automatic ? MaxSlackActionLength : MaxSlackLineLength;
            text.Append(EscapeForSlack(FeedbackText.ToLine(problem.Describe(), maxLength))).Append('\n');
            listed++;
        }

        text.Append("```");
        if (notification.Total > listed)
            text.Append("\nand ").Append(notification.Total - listed).Append(" more");
        if (links is not null)
            AppendLinks(text, notification, notification.Listed.Take(listed), links);
        return new JsonObject
        {
            ["text"] = text.ToString(),
            ["unfurl_links"] = false,
            ["unfurl_media"] = false,
        };
    }

    public static JsonObject ToJson(Notification notification, ConsoleLinks? links)
    {
        var counts = new JsonObject();
        foreach (var type in Enum.GetValues<ProblemType>())
            counts[NameOf(type)] = notification.Counts.GetValueOrDefault(type);
        // A receiver that alerts on every entry of "problems" must not alert on a recovery or an action.
        var listed = notification.Listed.ToLookup(
            problem =>
                problem.Type is ProblemType.Recovered or ProblemType.Automatic ? NameOf(problem.Type) : "problems",
            JsonNode? (problem) => ToJson(problem, links)
        );
        var json = new JsonObject
        {
            ["id"] = notification.Id,
            ["time"] = notification.Time.UtcDateTime,
            ["source"] = notification.Source.ToString(),
            ["repository"] = notification.Commit?.Repository,
            ["branch"] = notification.Commit?.Branch,
            ["commit"] = notification.Commit?.Sha,
            ["summary"] = notification.Summary,
            ["counts"] = counts,
            ["problems"] = new JsonArray(listed["problems"].ToArray()),
            ["recovered"] = new JsonArray(listed["recovered"].ToArray()),
            ["automatic"] = new JsonArray(listed["automatic"].ToArray()),
            ["omitted"] = notification.Total - notification.Listed.Count,
        };
        if (links is not null && notification.Commit is { } commit)
            json["commitUrl"] = links.ToCommit(commit.Sha);
        return json;
    }

    /// <summary>Adds links to the commit and to the resources. A link cannot be a part of the code block.</summary>
    private static void AppendLinks(
        StringBuilder text,
        Notification notification,
        IEnumerable<Problem> listed,
        ConsoleLinks links
    )
    {
        if (notification.Commit is { } commit)
            text.Append(SlackLink(links.ToCommit(commit.Sha), $"Commit {commit.ShortSha}"));
        foreach (var resource in listed.Select(problem => problem.Resource).Distinct())
        {
            if (text.Length > MaxSlackLengthWithLinks)
                break;
            text.Append(SlackLink(links.ToResource(resource), resource.ToString()));
        }
    }

    private static string SlackLink(string url, string label) => $"\n<{url}|{EscapeForSlack(label)}>";

    private static JsonObject ToJson(Problem problem, ConsoleLinks? links)
    {
        var json = new JsonObject
        {
            ["type"] = NameOf(problem.Type),
            ["resource"] = problem.Resource.ToString(),
            ["reason"] = problem.Reason.Length > 0 ? problem.Reason : null,
            ["message"] = FeedbackText.ToLine(problem.Message, MaxMessageLength),
        };
        if (links is not null)
            json["url"] = links.ToResource(problem.Resource);
        return json;
    }

    private static string NameOf(ProblemType type) => type.ToString().ToLowerInvariant();

    /// <summary>
    /// Escapes the control characters of Slack (https://api.slack.com/docs/formatting). A backtick could end the code
    /// block, and a zero-width space keeps other servers from resolving a mention.
    /// </summary>
    private static string EscapeForSlack(string text) =>
        text.Replace("&", "&amp;", StringComparison.Ordinal)
            .Replace("<", "&lt;", StringComparison.Ordinal)
            .Replace(">", "&gt;", StringComparison.Ordinal)
            .Replace('`', '\'')
            .Replace("@", "@\u200b", StringComparison.Ordinal);
}
