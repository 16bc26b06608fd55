using System.Net;
using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Clients.Observers.Connectors;

/// <summary>Finds out whether Kafka Connect would accept the connectors that a change writes.</summary>
internal static class ConnectorPreview
{
    private const int MaxListedErrors = 5;
    private const string TextOmitted = "Connect's text is omitted because it can quote secrets";

    /// <exception cref="ServerApiException">The Connect workers did not respond.</exception>
    public static async Task<ChangePreview?> OfAsync(
        IConnectApi connect,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    )
    {
        if (!UncheckedChanges.NeedsValidation(change))
            return null;
        var result = ChangePreview.Accepted;
        foreach (var effect in change.Effects)
        {
            if (
                ValidationConfig.Of(effect, change.Desired?.Value as KafkaConnector, context.Observed) is not { } config
            )
                continue;
            var preview = await ValidateWithoutSecretsAsync(connect, config, cancellationToken);
            if (preview.Rejection is null && !config.SecretKeys.IsEmpty)
            {
                preview = context.TrustsConnectorConfig
                    ? await ValidateCompleteAsync(connect, config, cancellationToken)
                    : ChangePreview.NotChecked(
                        $"Kafka Connect did not receive the secrets in {string.Join(", ", config.SecretKeys)}; "
                            + $"review the manifest, and add {PreviewContext.TrustFlag}"
                    );
            }

            if (preview.Rejection is not null)
                return preview with { Server = "Kafka Connect" };
            if (preview.Unchecked is not null)
                result = preview;
        }

        return result;
    }

    private static async Task<ChangePreview> ValidateWithoutSecretsAsync(
        IConnectApi connect,
        ValidationConfig config,
        CancellationToken cancellationToken
    )
    {
        if (!config.WithoutSecrets.TryGetValue("connector.class", out var plugin))
            return ChangePreview.NotChecked("the class is a reference");
        try
        {
            var reported = await connect.ValidateConnectorAsync(config.WithoutSecrets, cancellationToken);
            var errors = reported.Where(config.AppliesWithSecrets).Select(Describe).ToList();
            return errors.Count == 0 ? ChangePreview.Accepted : ChangePreview.Rejected(List(errors, "; "));
        }
        catch (ServerApiException failure) when (failure.IsRejection || failure.Code is not null)
        {
            // The status for a missing class depends on the version of Kafka Connect.
            if (failure.Message.Contains("Failed to find any class", StringComparison.Ordinal))
                return ChangePreview.Rejected($"the workers have no connector plugin {plugin}");
            return failure.Code == (int)HttpStatusCode.BadRequest && config.SecretKeys.IsEmpty
                ? ChangePreview.Rejected(failure.Message)
                : ChangePreview.NotChecked(failure.Message);
        }
    }

    private static async Task<ChangePreview> ValidateCompleteAsync(
        IConnectApi connect,
        ValidationConfig config,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var errors = await connect.ValidateConnectorAsync(config.Complete, cancellationToken);
            var keys = errors.Select(config.NameOf).Distinct(StringComparer.Ordinal).ToList();
            return keys.Count == 0
                ? ChangePreview.Accepted
                : ChangePreview.Rejected($"the validation failed for {List(keys, ", ")}; {TextOmitted}");
        }
        catch (ServerApiException failure) when (failure.Code is { } status)
        {
            var problem = $"the validation failed with HTTP {status}; {TextOmitted}";
            return status == (int)HttpStatusCode.BadRequest
                ? ChangePreview.Rejected(problem)
                : ChangePreview.NotChecked(problem);
        }
        catch (ServerApiException denial) when (denial.IsRejection)
        {
            // A proxy has denied the request, and the message does not quote the response.
            return ChangePreview.NotChecked(denial.Message);
        }
    }

    private static string Describe(ConnectorConfigError error) => $"{error.Key}: {error.Message}";

    private static string List(List<string> items, string separator)
    {
        var listed = string.Join(separator, items.Take(MaxListedErrors));
        return items.Count > MaxListedErrors ? $"{listed} and {items.Count - MaxListedErrors} more" : listed;
    }
}
