using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Certificates.SelfManaged;

namespace GitOpsKafka.Webhook;

internal static partial class Log
{
    [LoggerMessage(
        EventId = 3001,
        Level = LogLevel.Information,
        Message = "Denied {Operation} of {ResourceKey} by rules {RuleIds} (dry run: {IsDryRun})"
    )]
    public static partial void ReviewDenied(
        this ILogger logger,
        Operation operation,
        string resourceKey,
        string ruleIds,
        bool isDryRun
    );

    [LoggerMessage(
        EventId = 3002,
        Level = LogLevel.Debug,
        Message = "Allowed {Operation} of {ResourceKey} with warnings from rules {RuleIds} (dry run: {IsDryRun})"
    )]
    public static partial void ReviewAllowed(
        this ILogger logger,
        Operation operation,
        string resourceKey,
        string ruleIds,
        bool isDryRun
    );

    [LoggerMessage(
        EventId = 3003,
        Level = LogLevel.Warning,
        Message = "Rejected an unreadable AdmissionReview with status {StatusCode}"
    )]
    public static partial void ReviewUnreadable(this ILogger logger, int statusCode);

    [LoggerMessage(
        EventId = 3004,
        Level = LogLevel.Error,
        Message = "Failed to process an AdmissionReview (error ID {ErrorId})"
    )]
    public static partial void ReviewFailed(this ILogger logger, Exception failure, string errorId);

    [LoggerMessage(
        EventId = 3005,
        Level = LogLevel.Error,
        Message = "Failed to preview the effects of an update; validated it without a preview"
    )]
    public static partial void PreviewFailed(this ILogger logger, Exception failure);

    [LoggerMessage(
        EventId = 3006,
        EventName = "VerdictsDropped",
        Level = LogLevel.Warning,
        Message = "Failed to write admission events to the audit log; dropping them until writes succeed"
    )]
    public static partial void AuditEventsDropped(this ILogger logger, Exception failure);

    [LoggerMessage(
        EventId = 3007,
        Level = LogLevel.Warning,
        Message = "Denied a write of a worker's metadata, because the permissions of its user are unknown; "
            + "check that the webhook may create LocalSubjectAccessReviews"
    )]
    public static partial void AccessReviewFailed(this ILogger logger, Exception failure);

    [LoggerMessage(
        EventId = 3008,
        Level = LogLevel.Warning,
        Message = "Failed to register the webhook for the audit log, so admission events may be missing: {Reason}"
    )]
    public static partial void AuditWebhookNotRegistered(this ILogger logger, string reason);

    [LoggerMessage(
        EventId = 3010,
        Level = LogLevel.Information,
        Message = "Loaded the certificate {Subject} with thumbprint {Thumbprint}, valid until {NotAfter}"
    )]
    public static partial void CertificateLoaded(
        this ILogger logger,
        string subject,
        string thumbprint,
        DateTimeOffset notAfter
    );

    [LoggerMessage(
        EventId = 3011,
        Level = LogLevel.Warning,
        Message = "Failed to update the serving certificate; keeping the current one, valid until {NotAfter}: {Reason}"
    )]
    public static partial void CertificateKept(this ILogger logger, DateTimeOffset notAfter, string reason);

    [LoggerMessage(
        EventId = 3012,
        EventName = "AuthorityStepTaken",
        Level = LogLevel.Information,
        Message = "Updated the shared webhook CA: {Step}"
    )]
    public static partial void CaStepApplied(this ILogger logger, WebhookCaStep step);

    [LoggerMessage(
        EventId = 3013,
        Level = LogLevel.Warning,
        Message = "Failed to update the label that protects a namespace with retained volumes: {Problem}"
    )]
    public static partial void NamespaceNotLabeled(this ILogger logger, string problem);

    [LoggerMessage(
        EventId = 3020,
        Level = LogLevel.Information,
        Message = "Draining connections for {GraceSeconds} s before shutdown"
    )]
    public static partial void Draining(this ILogger logger, double graceSeconds);

    [LoggerMessage(
        EventId = 3021,
        Level = LogLevel.Warning,
        Message = "Failed to precompile the rules; the first requests will be slow"
    )]
    public static partial void WarmUpFailed(this ILogger logger, Exception failure);
}
