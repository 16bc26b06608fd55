namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Formats the message of a denial in the style of the API server: <c>KafkaTopic.gitopskafka.io "orders" is invalid:
/// spec.partitions: Invalid value: 0: must be at least 1 [KT-07]</c>. Source: NewInvalid in
/// https://github.com/kubernetes/apimachinery/blob/master/pkg/api/errors/errors.go.
/// </summary>
internal static class DenialText
{
    public static string Format(ReviewRequest request, ImmutableArray<Violation> denials)
    {
        var kind = request.Group.Length == 0 ? request.Kind : $"{request.Kind}.{request.Group}";
        return $"{kind} \"{request.Name}\" is invalid: {Aggregate(denials)}";
    }

    private static string Aggregate(ImmutableArray<Violation> denials)
    {
        if (denials.Length == 1)
            return denials[0].ToString();
        var listed = denials.Take(ResponseWriter.MaxCauses).Select(denial => denial.ToString());
        var omitted = denials.Length - ResponseWriter.MaxCauses;
        return $"[{string.Join(", ", omitted > 0 ? listed.Append($"and {omitted} more") : listed)}]";
    }
}
