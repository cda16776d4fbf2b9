export default function DrillView() {
  return <section className="drill" aria-label="Failover drill" />;
}
