namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>
/// Sets the default type of a Secret and moves <c>stringData</c> into <c>data</c>, as the API server does.
/// </summary>
internal static class SecretDefaults
{
    public static void SetDefaults(JsonObject json)
    {
        json.SetDefault("type", "Opaque");
        if (json["stringData"] is not JsonObject stringData)
            return;
        foreach (var (name, value) in stringData)
            json.GetOrAddObject("data")[name] = Convert.ToBase64String(
                Encoding.UTF8.GetBytes(value?.GetValue<string>() ?? "")
            );
        json.Remove("stringData");
    }
}
