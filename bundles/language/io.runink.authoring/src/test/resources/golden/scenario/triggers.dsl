Feature: Triggers: not here
  Triggers:
@every(day, at="06:00", in="Europe/Berlin")
@cron("0 6 * * 1-5")
Scenario: as tags
  @every(15m) @on(dataset=["json://a", "json://b"])
  @on(file="csv://inbox/*.csv", settled=10s) @on(hook="settle")
  @on(stale="contract")
  @runs(overlap="wait", late="last", by=2h, spread=10m)

Scenario: as lines
  Triggers:  # which are these
    - every day at 06:00 in Europe/Berlin   # before the others
    -every 15m
    - "every hour"

    - cron 0 6 * * 1-5
    - cron "0 6 * * 1-5" in 'America/New_York'
    - when json://out/trades.json is new
    # several
    - when json://a  and "json://b c" are new
    - when csv://inbox/*.csv arrives
    - when csv://inbox/*.csv has settled for 10s
    - when 'settle' is fired
    - before it is older than 1h
    - late: all
    - by : 07:00  # comment
    - expires: 2h

Scenario: labels keep their names
  Metadata:
    on: friday
    every: day
    cron: true
    runs: 3
    Triggers: nightly
