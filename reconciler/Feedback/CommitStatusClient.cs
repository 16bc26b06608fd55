using System.Net;
using System.Net.Http.Headers;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Sets commit statuses on GitHub, GitLab, Gitea and Forgejo. Thread-safe. See
/// https://docs.github.com/rest/commits/statuses and https://docs.gitlab.com/api/commits/.
/// </summary>
/// <param name="readToken">Reads the token. It is called for every status, so a rotated token takes effect.</param>
/// <param name="links">Provides the link of a status if the spec has none.</param>
internal sealed class CommitStatusClient(
    ResourceKey source,
    string cloneUrl,
    CommitStatusSpec spec,
    Func<ProviderApi, CancellationToken, Task<FeedbackSecret>> readToken,
    FeedbackHttp http,
    ConsoleLinks? links = null
)
{
    private const int MaxGitHubDescriptionLength = 140;

    private readonly string _context = spec.Context ?? DefaultContext(source);

    private bool IsGitLab => spec.Provider == GitProvider.GitLab;

    /// <exception cref="DeliveryException">The status was not set.</exception>
    public async Task SendAsync(CommitStatus status, CancellationToken cancellationToken)
    {
        var api = ResolveApi();
        var token = await readToken(api, cancellationToken);
        if (token.Value.Any(character => character is <= ' ' or > '~'))
            throw new DeliveryException("the token contains spaces or characters that are not ASCII; correct it");
        if (status.IsInherited && !await MayOverwriteAsync(api, token, status, cancellationToken))
            return;
        using var request = CreateRequest(HttpMethod.Post, $"{api.RepositoryUrl}/statuses/{status.Sha}", token);
        request.Content = FeedbackHttp.ToContent(CreateBody(status));
        var response = await http.SendAsync(request, token.Trust, cancellationToken);
        // GitLab rejects a pending status if the commit is already pending.
        var isRepeated =
            IsGitLab
            && status.State == CommitState.Pending
            && response.Status == HttpStatusCode.BadRequest
            && response.Body.Contains("Cannot transition status", StringComparison.Ordinal);
        if (!isRepeated)
            response.EnsureSuccess();
    }

    /// <summary>Returns <c>gitopskafka/NAMESPACE/NAME</c>. A hash keeps truncated names distinct.</summary>
    private static string DefaultContext(ResourceKey source)
    {
        var context = $"gitopskafka/{source.Namespace}/{source.Name}";
        if (context.Length <= CommitStatusSpec.MaxTextLength)
            return context;
        var suffix = "-" + TextHash.Of(context)[..8];
        return context[..(CommitStatusSpec.MaxTextLength - suffix.Length)] + suffix;
    }

    private ProviderApi ResolveApi()
    {
        try
        {
            return ProviderApi.Of(spec.Provider, cloneUrl, spec.ApiUrl);
        }
        catch (FormatException invalid)
        {
            throw new DeliveryException(invalid.Message, invalid) { IsPermanent = true };
        }
    }

    private async Task<bool> MayOverwriteAsync(
        ProviderApi api,
        FeedbackSecret token,
        CommitStatus status,
        CancellationToken cancellationToken
    )
    {
        var path = spec.Provider switch
        {
            GitProvider.GitLab => $"repository/commits/{status.Sha}/statuses?name={Uri.EscapeDataString(_context)}",
            GitProvider.GitHub => $"commits/{status.Sha}/status?per_page=100",
            _ => $"commits/{status.Sha}/status?limit=100",
        };
        using var request = CreateRequest(HttpMethod.Get, $"{api.RepositoryUrl}/{path}", token);
        var response = await http.SendAsync(request, token.Trust, cancellationToken);
        response.EnsureSuccess();
        var current = ReadState(response.Body);
        return status.State switch
        {
            CommitState.Superseded => current == "pending",
            CommitState.Pending => current is null,
            _ => current != "success",
        };
    }

    /// <summary>Returns the provider's name for the state of this context, or null if the commit has none.</summary>
    private string? ReadState(string body)
    {
        try
        {
            var json = JsonNode.Parse(body);
            var statuses = (IsGitLab ? json : json?["statuses"])?.AsArray() ?? [];
            var own = statuses.FirstOrDefault(entry =>
                string.Equals(
                    (string?)entry?[IsGitLab ? "name" : "context"],
                    _context,
                    StringComparison.OrdinalIgnoreCase
                )
            );
            return (string?)own?[spec.Provider == GitProvider.GitHub ? "state" : "status"];
        }
        catch (Exception invalid) when (invalid is JsonException or InvalidOperationException)
        {
            throw new DeliveryException(
                "the response is not a list of statuses; check the provider and the API URL",
                invalid
            );
        }
    }

    private HttpRequestMessage CreateRequest(HttpMethod method, string url, FeedbackSecret token)
    {
        var request = new HttpRequestMessage(method, url);
        var scheme = spec.Provider == GitProvider.Gitea ? "token" : "Bearer";
        request.Headers.Authorization = new AuthenticationHeaderValue(scheme, token.Value);
        request.Headers.Accept.ParseAdd(
            spec.Provider == GitProvider.GitHub ? "application/vnd.github+json" : "application/json"
        );
        return request;
    }

    private JsonObject CreateBody(CommitStatus status)
    {
        var limit = spec.Provider == GitProvider.GitHub ? MaxGitHubDescriptionLength : CommitStatusSpec.MaxTextLength;
        var suffix = status.OtherProblems > 0 ? $" (and {status.OtherProblems} more)" : "";
        var body = new JsonObject
        {
            ["state"] = StateName(status.State),
            [IsGitLab ? "name" : "context"] = _context,
            ["description"] = FeedbackText.ToLine(status.Description, limit - suffix.Length) + suffix,
        };
        // Without the branch, GitLab may attach the status to the pipeline of another branch that has the commit.
        var reference = GitRefs.IsBranch(status.Branch) ? status.Branch : GitRefs.TagOf(status.Branch);
        if (IsGitLab && reference is not null)
            body["ref"] = reference;
        // GitLab would reject the whole status because of a long link.
        if (CreateLink(status) is { } link && (!IsGitLab || link.Length <= CommitStatusSpec.MaxTextLength))
            body["target_url"] = link;
        return body;
    }

    private string StateName(CommitState state) =>
        (state, spec.Provider) switch
        {
            (CommitState.Pending, _) => "pending",
            (CommitState.Success, _) => "success",
            (CommitState.Failure, GitProvider.GitLab) => "failed",
            (CommitState.Failure, _) => "failure",
            (_, GitProvider.GitLab) => "canceled",
            (_, GitProvider.Gitea) => "warning",
            // GitHub has no neutral state, and a success could trigger the promotion of a commit that was not applied.
            _ => "error",
        };

    private string? CreateLink(CommitStatus status) =>
        spec.TargetUrl?.Replace("{commit}", status.Sha, StringComparison.Ordinal)
            .Replace("{branch}", Uri.EscapeDataString(status.Branch), StringComparison.Ordinal)
            .Replace("{namespace}", source.Namespace, StringComparison.Ordinal)
            .Replace("{source}", source.Name, StringComparison.Ordinal)
        ?? links?.ToCommit(status.Sha);
}
