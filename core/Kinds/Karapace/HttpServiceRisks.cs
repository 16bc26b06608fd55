namespace GitOpsKafka.Core.Kinds.Karapace;

/// <summary>Rates what a new manifest of a schema registry or a REST proxy means for its clients. Pure.</summary>
internal static class HttpServiceRisks
{
    public static IEnumerable<Hazard> Between(HttpService previous, int previousPort, HttpService service, int port)
    {
        if (previousPort != port || (previous.Tls is null) != (service.Tls is null))
            yield return new Hazard(RiskClass.AccessLoss, "another port or TLS setting");
        if (
            (service.Authentication is not null && service.Authentication != previous.Authentication)
            || (RequiresCertificate(service) && !RequiresCertificate(previous))
        )
            yield return new Hazard(RiskClass.AccessLoss, "another authentication");
        if (service.IsAnonymous && !previous.IsAnonymous)
            yield return new Hazard(RiskClass.OpenAccess, "anonymous clients");
        if (service.Tls is null && previous.Tls is not null)
            yield return new Hazard(RiskClass.OpenAccess, "plain HTTP");
        if (previous.Expose is { } exposure && LosesClients(exposure, service.Expose))
            yield return new Hazard(RiskClass.AccessLoss, "another external address or fewer allowed sources");
    }

    private static bool RequiresCertificate(HttpService service) =>
        service.Tls?.ClientCertificates == ClientCertificateUse.Required;

    private static bool LosesClients(HttpExposure old, HttpExposure? exposure) =>
        exposure is null
        || (old.Type, old.Host) != (exposure.Type, exposure.Host)
        || AllowList.IsNarrowed(old.SourceRanges, exposure.SourceRanges);
}
