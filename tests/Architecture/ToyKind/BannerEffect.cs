namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>A write to a notice board. A closed hierarchy. Immutable.</summary>
internal abstract record BannerEffect : Effect
{
    public override RiskClass Risk => RiskClass.Safe;

    public sealed record ShowBanner(string Name, string Text) : BannerEffect
    {
        public override string Describe() => $"show banner {Name}";
    }

    public sealed record RemoveBanner(string Name) : BannerEffect
    {
        public override string Describe() => $"remove banner {Name}";
    }
}
